lesson: 2
revision: 2
title: A Deployment while the scheduler is down
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A Deployment while the scheduler is down
    do:
      - break: { kind: component-crash, target: kube-scheduler, stay: true }
      - apply: web.yaml
    say: The pods exist, but without a scheduler none of them gets a node.
