services:
  redis:
    image: ${REDIS_IMAGE:-redis:7}
    restart: unless-stopped
    command: [redis-server, --appendonly, "yes", --appendfsync, always]
    volumes:
      - redis-data:/data
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 2s
      timeout: 5s
      retries: 30

  api:
    build: .
    restart: unless-stopped
    environment:
      REDIS_HOST: redis
    ports:
      - "3000:3000"
    depends_on:
      redis:
        condition: service_healthy

  worker:
    build: .
    restart: unless-stopped
    command: [node, src/worker.js]
    environment:
      REDIS_HOST: redis
      GATEWAY_URL: http://gateway:4000
    depends_on:
      redis:
        condition: service_healthy
      gateway:
        condition: service_started

  gateway:
    build: .
    restart: unless-stopped
    command: [node, gateway/server.js]
    environment:
      CHARGES_FILE: /data/charges.json
    ports:
      - "4000:4000"
    volumes:
      - gateway-data:/data

volumes:
  redis-data:
  gateway-data:
