lesson: 2
revision: 3
title: The site does not answer
description: All pods are running, and every request is refused.
topic: services
difficulty: easy
domains: [ckad/networking, cka/troubleshooting]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  site:
    - { app: shop, typo: shpo }
    - { app: blog, typo: blogs }
    - { app: wiki, typo: Wiki }
    - { app: forum, typo: froum }
    - { app: tickets, typo: ticket }
    - { app: gallery, typo: galery }
  nodePort: 30080..32000
stops:
  - name: The site does not answer
    prepare:
      - kubectl create configmap home-page --from-literal=index.html='Welcome to $app.example'
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: $app, labels: { app: $app } }
          spec:
            replicas: 3
            selector: { matchLabels: { app: $app } }
            template:
              metadata: { labels: { app: $app } }
              spec:
                containers:
                  - name: nginx
                    image: nginx:1.27
                    ports: [{ containerPort: 80 }]
                    volumeMounts: [{ name: page, mountPath: /usr/share/nginx/html }]
                volumes: [{ name: page, configMap: { name: home-page } }]
      - kubectl create service nodeport $app --tcp=80:80 --node-port=$nodePort
      - wait: { rules: $app, count: 3 }
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: { requests: answered, count: 25.. }
      - kubectl set selector service $app app=$typo
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, services]
    intro: All three pods are running, yet every visitor is turned away. Begin with `kubectl get pods,services`.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      also:
        - &kept
          objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
        - { objects: Service/$app, where: { spec.selector.pod-template-hash: { exists: false } } }
        - { reaches: Service/default/$app, contains: Welcome to $app.example }
      unmet: Requests are answered, but the Service has to select the pods of `$app`, even after its next release.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its three replicas and its page.
      hints:
        - text: Run `kubectl describe service $app`. Which pods does it select?
          mark: 'Selector:'
        - text: A Service sends requests to the pods whose labels match its selector, letter for letter. Compare with `kubectl get pods --show-labels`.
        - text: Put the pods’ label into the Service’s selector.
      solution:
        - kubectl set selector service $app app=$app
      cause:
        view: idea/labels/Service/default/$app
        look: ['label/app*']
        commands:
          - { run: kubectl get service $app -o wide, mark: app=$typo, text: The Service selects a misspelled label. }
          - { run: kubectl get pods --show-labels, mark: app=$app, text: The pods have this label instead. }
      wrongFixes:
        - text: Restarting the pods changes nothing, because the new ones have the same labels.
          do: [kubectl rollout restart deployment $app]
        - text: Giving the pods the misspelled label takes them away from their Deployment, so nothing replaces or updates them.
          do: [kubectl label pods --all app=$typo --overwrite]
    say: The selector matched no pod. When a Service has no endpoints, compare its selector with the labels first.
