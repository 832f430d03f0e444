// A durable key-value server for Node.js and Deno, with one synced line of its log for each PUT.
import fs from "node:fs";
import http from "node:http";

const log = await fs.promises.open("log", "a");
const lines = fs.readFileSync("log", "utf8").split("\n").slice(0, -1);
const values = new Map(lines.map(line => line.split(" ")));
let lastWrite = Promise.resolve();

// The random values put both generators of the runtime into the digest.
async function write(key, value) {
  await log.write(`${key} ${value} ${Math.random()} ${crypto.randomUUID()}\n`);
  await log.sync();
  values.set(key, value);
}

http.createServer(async (request, response) => {
  let body = "";
  for await (const part of request) body += part;
  if (request.method == "PUT") await (lastWrite = lastWrite.then(() => write(request.url, body)));
  response.end(values.get(request.url) ?? "");
}).listen(8080, () => console.log("listening"));
