# The settings in services.js. The extent of the transaction and the cache misses are left to inference.
services:
  web: {workers: unlimited}
  orders: {workers: unlimited}
  payments: {workers: unlimited}
calls:
  web -> redis: {timeout: 200ms, retry: none, optional: true}
  web -> postgresql: {pool: {size: 2, timeout: 500ms}, timeout: none, retry: none, optional: false}
  web -> orders: {timeout: 3500ms, retry: none, optional: false}
  orders -> postgresql: {pool: {size: 3, timeout: 1s}, timeout: none, retry: none, optional: false}
  orders -> payments: {timeout: 2s, retry: none, optional: false}
clients: {timeout: 4s}
