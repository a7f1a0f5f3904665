manifest: [./images.yaml, ./tiers.yaml]
show: [users, ingress/shop, pods/web, pods/api, pods/postgres, nodes]
users: shop.example/
let: { db: { pods: app=postgres, take: spec.nodeName } }
run:
  - break: { kind: node-power-off, target: $db }
  - wait: node not ready
  - wait: { pods: app=postgres, are: leaving }
captions:
  start: Requests go through the Ingress to **web**, then **api**, then **postgres**.
  request lost: The database's node dies, and every request fails.
  node not ready: The node is marked NotReady.
  end: "**postgres-0** is stuck Terminating. Nothing replaces it."
