module.exports = {
  queueName: 'charges',
  gatewayUrl: process.env.GATEWAY_URL ?? 'http://localhost:4000',
  connection: {
    host: process.env.REDIS_HOST ?? 'localhost',
    port: Number(process.env.REDIS_PORT ?? 6379),
    // Commands wait for Redis to come back, however long that takes.
    maxRetriesPerRequest: null,
    retryStrategy: () => 500,
    connectTimeout: 3000,
    // A host that loses power does not close its connections. This timeout must exceed the five
    // seconds for which an idle worker blocks.
    socketTimeout: 10_000,
  },
};
