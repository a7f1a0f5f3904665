lesson: 2
revision: 3
title: The old price
description: The ConfigMap was changed, and the app has not noticed.
topic: configuration
difficulty: easy
domains: [ckad/configuration, cka/workloads]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, tickets, bakery, cinema]
  old: 10..19
  new: 20..39
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: $app }
    spec:
      replicas: 2
      selector: { matchLabels: { app: $app } }
      template:
        metadata: { labels: { app: $app } }
        spec:
          containers:
            - name: web
              image: hashicorp/http-echo:1.0
              args: ['-text=The price is $(PRICE)']
              envFrom: [{ configMapRef: { name: prices } }]
stops:
  - name: The old price
    prepare:
      - kubectl create configmap prices --from-literal=PRICE=$old
      - apply: app.yaml
      - kubectl expose deployment $app --type=NodePort --port=80 --target-port=5678
      - wait: { rules: $app, count: 2 }
      - kubectl patch configmap prices -p '{"data":{"PRICE":"$new"}}'
      - users: { to: Service/default/$app, perSecond: 5 }
      - sleep 3
    view: idea/cluster
    show: [workers, users, services]
    intro: The price in the ConfigMap `prices` was raised to $new, and `$app` still answers with $old. The ConfigMap has to remain the only place where the price is set.
    wrongPage: The price is $old
    goal:
      text: Every pod answers with the price $new
      until:
        - { pods: app=$app, are: ready }
        - { reaches: 'Pod/default/app=$app:5678', from: kind-worker, contains: The price is $new }
      seconds: 1
      also:
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: http-echo }
        - objects: Deployment/$app
          where:
            spec.template.spec.containers.0.env.PRICE.value: { exists: false }
            spec.template.spec.containers.0.args.*: { contains: $(PRICE) }
        - { objects: ConfigMap, where: { data.PRICE: '*' }, count: 1 }
      unmet: The answer is right, but the price has to come from the ConfigMap alone.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl describe deployment $app`. How does the price get into the container?
          mark: prices
        - text: Environment variables are set when a container starts. Changing a ConfigMap restarts nothing.
        - text: Replace the pods.
      solution:
        - kubectl rollout restart deployment $app
      cause:
        view: idea/config/Deployment/default/$app
        look: [copy/variable]
        commands:
          - { run: 'kubectl get configmap prices -o yaml | head -3', mark: PRICE, text: The ConfigMap has the new price. }
          - { run: 'kubectl describe deployment $app | grep -A1 "Variables from"', mark: prices, text: 'The containers read it into their environment, once, when they start.' }
      wrongFixes:
        - text: Setting the variable in the Deployment hides every later change of the ConfigMap.
          do: [kubectl set env deployment/$app PRICE=$new]
        - text: Added pods have the new price and the old pods keep theirs, so visitors get both.
          do: [kubectl scale deployment $app --replicas=4]
    say: The pods had read the ConfigMap when they started. Files from a ConfigMap volume are updated after a while, but variables never are.
