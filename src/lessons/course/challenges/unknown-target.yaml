lesson: 2
revision: 3
title: The autoscaler does nothing
description: One pod is busy, and no second one comes.
topic: workloads
difficulty: medium
domains: [cka/workloads, ckad/configuration]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [encoder, renderer, solver, crawler]
  percent: [50, 60, 70]
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 1
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: worker
              image: polinux/stress
              command: [stress, --cpu, '1']
stops:
  - name: The autoscaler does nothing
    prepare:
      - apply: metrics-server.yaml
      - apply: app.yaml
      - kubectl autoscale deployment $app --cpu=$percent% --min=1 --max=3
      - wait: { objects: HorizontalPodAutoscaler/$app, where: { status.conditions.ScalingActive.message: { contains: missing request } } }
      - sleep 3
    view: idea/cluster
    show: [workers]
    assumes: { say: [requests] }
    intro: The autoscaler of `$app` should add pods above $percent % CPU. The only pod has been at full load since it started. An autoscaler needs about a minute to react.
    goal:
      text: The autoscaler has scaled up because of the load
      until:
        - { objects: HorizontalPodAutoscaler/$app, where: { status.conditions.ScalingActive.status: true } }
        - { pods: app=$app, are: ready, count: 2.. }
      seconds: 1
      also:
        - { objects: HorizontalPodAutoscaler/$app, where: { spec.minReplicas: 1, spec.metrics.*.*.target.averageUtilization: $percent } }
        - objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: stress }
      unmet: There are more pods, but the autoscaler has to add them to the same app, with its minimum of 1 and its target of $percent %.
      lasts: false
      symptom: kubectl get hpa
      hints:
        - text: Run `kubectl describe hpa $app`, and read its conditions.
          mark: missing request
        - text: A CPU utilization target is a percentage of the container’s request. Without a request there is nothing to divide by.
        - text: Give the container a CPU request.
      solution:
        - kubectl set resources deployment $app --requests=cpu=500m
      cause:
        view: idea/autoscaling/Deployment/default/$app
        look: [autoscaler]
        commands:
          - { run: kubectl get hpa, mark: unknown, text: The autoscaler cannot compute the current value. }
          - { run: 'kubectl describe hpa $app | grep ScalingActive', mark: missing request, text: The container has no CPU request. }
      wrongFixes:
        - text: Scaling by hand adds pods now, but nothing will react when the load changes.
          do: [kubectl scale deployment $app --replicas=3]
        - text: A higher `minReplicas` keeps more pods running, whatever the load is.
          do:
            - kubectl patch hpa $app -p '{"spec":{"minReplicas":2}}'
    say: The metrics were there, but a percentage needs a request to compare them with. `<unknown>` in `kubectl get hpa` always has a reason in `kubectl describe hpa`.
