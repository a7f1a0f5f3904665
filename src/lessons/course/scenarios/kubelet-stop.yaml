lesson: 2
revision: 2
title: A kubelet stops, its containers do not
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A kubelet stops, its containers do not
    prepare:
      - apply: web.yaml
    let:
      node: { pods: app=web, take: spec.nodeName }
    do:
      - break: { kind: kubelet-stop, target: $node }
    say: The container on $node still runs. Without its kubelet, nobody reports it or stops it.
