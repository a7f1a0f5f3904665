lesson: 1
title: A pod that needs time to be ready
stops:
  - name: A pod that needs time to be ready
    do:
      - apply: readiness.yaml
    say: "Running is not enough: a Service leads only to pods that are ready."
