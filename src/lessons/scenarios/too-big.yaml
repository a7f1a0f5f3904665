lesson: 1
title: A pod that fits nowhere
stops:
  - name: A pod that fits nowhere
    do:
      - apply: too-big.yaml
    say: The pod stays Pending until a node has room for it.
