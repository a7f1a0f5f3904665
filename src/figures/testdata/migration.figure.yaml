manifest: ./api.yaml
show: [job/migrate, deployment/api, pods]
run:
  - apply: ./migrate.yaml
  - wait: job complete
  - kubectl set image deploy/api app=ghcr.io/acme/api:2.0
captions:
  start: Version 1.0 is serving.
  pod created: The **migrate** Job changes the schema first.
  job complete: Only when it has succeeded does the rollout begin.
  end: All three replicas run 2.0.
