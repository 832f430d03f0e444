// A JSON client and a JSON server on top of node:http.
const http = require('node:http');
const { json } = require('node:stream/consumers');

/** Resolves to `{status, body}`. Rejects on a network error, or after three seconds. */
async function request(method, url, { body, headers } = {}) {
  const options = {
    method,
    headers: { 'Content-Type': 'application/json', ...headers },
    agent: false,
    signal: AbortSignal.timeout(3000),
  };
  const response = await new Promise((resolve, reject) => {
    http.request(url, options, resolve).on('error', reject).end(JSON.stringify(body));
  });
  return { status: response.statusCode, body: await json(response) };
}

/** Serves requests with `handler`, which resolves to `[status, body]`. A rejection becomes 503. */
function serve(defaultPort, handler) {
  const server = http.createServer(async (request, response) => {
    const [status, body] = await handler(request).catch((error) => {
      console.error(`${request.method} ${request.url}: ${error.message}`);
      return [503, { error: error.message }];
    });
    response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
  });
  server.listen(process.env.PORT ?? defaultPort, process.env.HOST ?? '127.0.0.1');
}

module.exports = { request, serve };
