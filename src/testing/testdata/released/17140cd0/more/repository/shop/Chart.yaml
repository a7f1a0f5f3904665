apiVersion: v2
name: shop
version: 1.0.0
dependencies:
- {name: redis, version: 19.0.0, repository: "https://charts.example.org"}
- {name: billing, version: 1.0.0, repository: "https://charts.example.org"}
- {name: ledger, version: 1.0.0}
