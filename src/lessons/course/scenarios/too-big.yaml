lesson: 2
revision: 2
title: A pod that fits nowhere
cluster: { version: '1.36', knownImagesOnly: false }
stops:
  - name: A pod that fits nowhere
    do:
      - apply: too-big.yaml
    say: The pod stays Pending until a node has room for it.
