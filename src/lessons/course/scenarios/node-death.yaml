lesson: 2
revision: 2
title: A node loses its power
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A node loses its power
    prepare:
      - apply: web.yaml
    let:
      node: { pods: app=web, take: spec.nodeName }
    do:
      - break: { kind: node-power-off, target: $node }
    say: No pod moved. The lost one was evicted, and a new one replaced it.
