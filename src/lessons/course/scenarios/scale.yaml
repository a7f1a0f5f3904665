lesson: 2
revision: 2
title: From three replicas to six
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: From three replicas to six
    prepare:
      - apply: web.yaml
    do:
      - act:
          act: scale
          ref: { apiVersion: apps/v1, kind: Deployment, namespace: default, name: web }
          replicas: 6
    say: Six replicas run. You changed one number, and the address is the same.
