services:
  db:
    image: ${POSTGRES_IMAGE:-postgres:16}
    restart: unless-stopped
    environment:
      POSTGRES_USER: payments
      POSTGRES_PASSWORD: development
      POSTGRES_DB: payments
    volumes:
      - db-data:/var/lib/postgresql/data
      - ./db:/docker-entrypoint-initdb.d:ro
    healthcheck:
      # Over TCP, because the temporary server that loads the schema listens only on its socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=payments]
      interval: 2s
      timeout: 5s
      retries: 30

  api:
    build: .
    restart: unless-stopped
    environment:
      DATABASE_URL: postgresql://payments:development@db/payments
    ports:
      - "8000:8000"
    depends_on:
      db:
        condition: service_healthy

volumes:
  db-data:
