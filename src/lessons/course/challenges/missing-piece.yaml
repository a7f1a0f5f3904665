lesson: 2
revision: 3
title: Something is missing
description: The image is there, but the containers are never created.
topic: configuration
difficulty: easy
domains: [ckad/configuration, cka/workloads]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  suffix: [settings, config, options]
  setting:
    - { variable: CURRENCY, key: currency, sample: EUR }
    - { variable: LOCALE, key: language, sample: en }
    - { variable: TZ, key: timezone, sample: UTC }
    - { variable: THEME, key: colours, sample: dark }
stops:
  - name: Something is missing
    prepare:
      - kubectl create deployment $app --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport $app --tcp=80:80 --node-port=$nodePort
      - wait: { rules: $app, count: 3 }
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: { requests: answered, count: 25.. }
      - kubectl patch deployment $app -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - kubectl patch deployment $app -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","env":[{"name":"$variable","valueFrom":{"configMapKeyRef":{"name":"$app-$suffix","key":"$key"}}}]}]}}}}'
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, services]
    intro: The new version of `$app` worked in the test cluster, with `$variable` set to `$sample`. Here its containers do not even start.
    goal:
      text: All requests answered for 10 s, with $variable set
      seconds: 10
      also:
        - { succeeds: kubectl exec deployment/$app -- printenv $variable, contains: $sample }
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
      unmet: Requests are answered, but the containers need `$variable` with the value `$sample`.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: Run `kubectl describe pods --show-events`, and read the events at the end.
          mark: 'not found'
        - text: A container cannot start until every ConfigMap and key that its environment names is there. The kubelet keeps trying.
        - text: Create what the pods are waiting for.
      solution:
        - kubectl create configmap $app-$suffix --from-literal=$key=$sample
      cause:
        view: idea/config/Deployment/default/$app
        look: [value]
        commands:
          - { run: kubectl get pods, mark: CreateContainerConfigError, text: The kubelet cannot put the container’s configuration together. }
          - { run: 'kubectl describe deployment $app | grep -A1 Environment', mark: $app-$suffix, text: The variable comes from a ConfigMap that does not exist. }
      wrongFixes:
        - text: Removing the variable starts the app without the setting that it needs.
          do: [kubectl set env deployment/$app $variable-]
        - text: A ConfigMap with the right name is not enough. Its key has to be `$key`, not the name of the variable.
          do: [kubectl create configmap $app-$suffix --from-literal=$variable=$sample]
    say: The pods needed a ConfigMap that only the test cluster had. Once it is there, the kubelet starts them by itself.
