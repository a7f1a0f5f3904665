lesson: 2
revision: 7
title: Rolling updates and rollback
tagline: How do I release without an outage?
description: You release a new version of the shop while it stays open, get stuck with a broken one, and go back.
minutes: 10
parts: [controller-manager, services]
explainedIn: [rollout, controller-manager]
learned:
  - Release a new version while the app keeps answering.
  - Recognise a stuck rollout, and undo it.
  - Tell what `maxSurge` and `maxUnavailable` allow a rollout to do.
commands:
  - { run: kubectl rollout history deployment shop, text: List the earlier versions of a Deployment }
  - { run: kubectl rollout undo deployment shop, text: Go back to the previous version }
cluster: { version: '1.36', workers: 2, nodeResources: { cpu: '4', memory: 8Gi }, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 4
      strategy:
        type: Recreate
      selector:
        matchLabels:
          app: shop
      template:
        metadata:
          labels:
            app: shop
        spec:
          containers:
            - name: shop
              envFrom:
                - configMapRef: { name: shop-config }
                - secretRef: { name: payment }
              image: orrery/shop:1.0
              readinessProbe:
                httpGet:
                  path: /healthz
                  port: 8080
                initialDelaySeconds: 3
                periodSeconds: 1
              lifecycle:
                preStop:
                  sleep:
                    seconds: 2
stops:
  - name: Closed for an update
    view: idea/cluster
    show: [workers, users, objects, versions]
    objects: [used]
    prepare:
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl create service nodeport shop --tcp=80:8080
      - kubectl create configmap shop-config --from-literal=GREETING=Welcome
      - apply: shop.yaml
      - wait: { endpoints: shop, count: 4 }
      - sleep 3
      - kubectl create deployment stock --image=orrery/stock:1.0
      - kubectl expose deployment stock --port=80 --target-port=8080
      - wait: { rules: stock }
      - users: { to: Service/default/shop, via: '*', perSecond: 4 }
      - wait: { requests: answered, count: 8.. }
    assumes: { intro: [shop, '1.1', requests], say: [requests] }
    intro: Version 1.1 is ready, and the shop is full of customers. Somebody has set this Deployment to stop all old pods before it starts new ones.
    docker: '`docker compose up` also stops a container before it starts the new one.'
    tasks:
      - text: Release version 1.1, and watch your customers.
        example: kubectl set image deployment/shop shop=orrery/shop:1.1
        told: [shop]
        until:
          - { pods: app=shop, are: ready, count: 4, where: { spec.containers.0.image: 'orrery/shop:1.1' } }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:1.1' } }
          - { load: failing, count: 0 }
        hints:
          - when: [{ objects: Deployment/shop }, { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: { oneOf: ['orrery/shop:1.0', 'orrery/shop:1.1'] } }, count: 0 }]
            text: That is another image. Version 1.1 is `orrery/shop:1.1`.
        solution: ['kubectl set image deployment/shop shop=orrery/shop:1.1']
    say: For a few seconds, nobody was there to answer. Let's do that release again, and do it better.
    sayIf: { requests: unanswered }

  - name: A few at a time
    edit: shop.yaml
    speed: 2
    assumes: { intro: ['1.0', '1.1'], say: [requests] }
    intro: A rolling update swaps a few pods, and waits until they are ready. Your file still says 1.0, so try it by going back to that version.
    tasks:
      - text: Change `Recreate` to `RollingUpdate`, and apply the file.
        mark: 'type:'
        until:
          - &rolling { objects: Deployment/shop, where: { spec.strategy.type: RollingUpdate } }
          - { pods: app=shop, are: ready, count: 4, where: { spec.containers.0.image: 'orrery/shop:1.0' } }
        always:
          - holds: { endpoints: shop }
            broken: For a while, no pod was ready, and customers found the door locked.
        hints:
          - when: [*rolling, { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: { not: 'orrery/shop:1.0' } } }]
            text: First return all four pods to the old version. Apply the file with version 1.0.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 4
                  strategy:
                    type: RollingUpdate
                  selector:
                    matchLabels:
                      app: shop
                  template:
                    metadata:
                      labels:
                        app: shop
                    spec:
                      containers:
                        - name: shop
                          envFrom:
                            - configMapRef: { name: shop-config }
                            - secretRef: { name: payment }
                          image: orrery/shop:1.0
                          readinessProbe:
                            httpGet:
                              path: /healthz
                              port: 8080
                            initialDelaySeconds: 3
                            periodSeconds: 1
                          lifecycle:
                            preStop:
                              sleep:
                                seconds: 2
          - kubectl apply -f shop.yaml
      - text: Release version 1.1 again.
        example: kubectl set image deployment/shop shop=orrery/shop:1.1
        afterPrevious: true
        until:
          - { pods: app=shop, are: ready, count: 4, where: { spec.containers.0.image: 'orrery/shop:1.1' } }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:1.1' } }
        always:
          - holds: { endpoints: shop }
            broken: For a while, no pod was ready, and customers found the door locked.
        solution: ['kubectl set image deployment/shop shop=orrery/shop:1.1']
    say: This time, ready pods were there throughout. `RollingUpdate` is the default, and the readiness probe tells it when to go on.

  - name: A broken release
    view: idea/rollout/Deployment/default/shop
    shop: true
    touch: [version/3.0]
    speed: 2
    prepare:
      - write: &good
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 4
              strategy:
                type: RollingUpdate
              selector:
                matchLabels:
                  app: shop
              template:
                metadata:
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: shop
                      envFrom:
                        - configMapRef: { name: shop-config }
                        - secretRef: { name: payment }
                      image: orrery/shop:1.1
                      readinessProbe:
                        httpGet:
                          path: /healthz
                          port: 8080
                        initialDelaySeconds: 3
                        periodSeconds: 1
                      lifecycle:
                        preStop:
                          sleep:
                            seconds: 2
      - kubectl apply -f shop.yaml
      - kubectl rollout status deployment shop
    assumes: { intro: ['3.0'], say: [3, requests] }
    intro: It is Friday afternoon, and version 3.0 crashes as soon as it starts. Nobody has noticed yet.
    question:
      ask: You roll out a version whose pods never become ready. What happens?
      answers:
        - text: Kubernetes goes back to the old version
          misconception: rolls-back
          reply: You asked for the new version, so it keeps trying. Going back is your decision.
          happens: { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:1.1' } }
        - text: It gets stuck, and old pods keep answering
          right: true
          happens: [{ endpoints: shop, count: 3 }, { pods: app=shop, are: unready }]
        - text: All pods are replaced, and the shop goes down
          reply: The rollout goes on only when a new pod is ready, and none ever is.
          happens: { endpoints: shop, count: 0 }
      evidence: { text: Three old pods still serve your customers. }
    tasks:
      - text: Release version 3.0.
        until:
          - { restarts: app=shop, count: 3.. }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:3.0' } }
        solution: ['kubectl set image deployment/shop shop=orrery/shop:3.0']
    say: The rollout is stuck, which protects your users. It stays stuck until you act.

  - name: Go back
    touch: [undo]
    assumes: { intro: [4] }
    intro: A Deployment remembers its earlier templates. Each is called a revision.
    tasks:
      - text: Get four healthy pods back before the weekend.
        told: [Deployment]
        until:
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: { not: 'orrery/shop:3.0' } } }
          - { pods: app=shop, are: ready, count: 4 }
          - { objects: Deployment/shop, where: { status.updatedReplicas: 4, status.readyReplicas: 4 } }
        hints:
          - when: [{ objects: ReplicaSet, where: { spec.template.spec.containers.0.image: 'orrery/shop:3.0' }, count: 2.. }, { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:3.0' } }]
            text: Several revisions now have 3.0, so a plain undo only swaps them. Set the image to `orrery/shop:1.1` instead.
          - when: [{ ran: kubectl delete, strict: true, latest: true }, { pods: app=shop, are: new }, { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:3.0' } }]
            text: The new pods crash too, because the template still asks for 3.0.
        solution: [kubectl rollout undo deployment shop]
    say: Your weekend is saved. `kubectl rollout undo` goes back one revision. If the bad version is in a file, correct that too, or the next apply brings it back.

  - name: What undo covers
    prepare:
      - write: *good
      - kubectl apply -f shop.yaml
      - kubectl rollout status deployment shop
      - kubectl patch configmap shop-config -p '{"data":{"GREETING":"Everything is free!"}}'
      - kubectl set image deployment/shop shop=orrery/shop:2.0; kubectl rollout status deployment shop
      - sleep 5
    prepareReason: That is your colleague's release.
    assumes: { intro: ['2.0'], say: ['1.1'] }
    intro: On Monday, a colleague releases 2.0 and changes the greeting in the ConfigMap. Look at what your page says now!
    question:
      ask: A release has changed both the image and a ConfigMap. What does `rollout undo` bring back?
      answers:
        - text: Only the old image
          right: true
          happens: [{ pods: app=shop, are: ready, count: 4, where: { spec.containers.0.image: 'orrery/shop:1.1' } }, { objects: ConfigMap/shop-config, where: { data.GREETING: { contains: free } } }]
        - text: The old image and the old settings
          misconception: undo-restores-config
          reply: The template has only the ConfigMap's name, and not its contents.
          happens: { objects: ConfigMap/shop-config, where: { data.GREETING: Welcome } }
        - text: Only the settings
          reply: The image is part of the template, so it goes back. The ConfigMap is a separate object.
          happens: { pods: app=shop, are: ready, count: 4, where: { spec.containers.0.image: 'orrery/shop:2.0' } }
      evidence: { text: 'The pods run 1.1 again, and everything is still free.' }
    tasks:
      - text: Undo the release, this time without a button.
        until:
          - { pods: app=shop, are: ready, count: 4 }
          - { pods: app=shop, are: old, count: 0 }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:1.1' } }
        hints:
          - text: The command begins with `kubectl rollout undo`. Then come the type and the name.
        solution: [kubectl rollout undo deployment shop]
    say: A revision is only the pod template. ConfigMaps, Secrets and data stay as they are.
    sayIf: { objects: ConfigMap/shop-config, where: { data.GREETING: { contains: free } } }

  - name: 'Puzzle: a full house'
    touch: ['maxSurge/*', 'maxUnavailable/*']
    speed: 5
    prepare:
      - kubectl delete deployment shop --ignore-not-found --cascade=foreground
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 0
            strategy:
              rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
            selector:
              matchLabels:
                app: shop
            template:
              metadata:
                labels:
                  app: shop
              spec:
                containers:
                  - name: shop
                    envFrom:
                      - configMapRef: { name: shop-config }
                      - secretRef: { name: payment }
                    image: orrery/shop:1.0
                    resources: { requests: { cpu: 1500m } }
                    env: [{ name: GREETING, value: Opening soon }]
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      initialDelaySeconds: 3
                      periodSeconds: 1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 2
      - sleep 1; kubectl set env deployment shop GREETING='Teapots, 20 coins'; sleep 1
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","image":"orrery/shop:1.1","env":[{"name":"GREETING","value":"Everything is free!"}]}]}}}}'
      - sleep 1; kubectl scale deployment shop --replicas=4
      - wait: { endpoints: shop, count: 4 }
      - sleep 5
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","image":"orrery/shop:2.0","env":[{"name":"GREETING","value":"Soup! Pay the cook"}]}]}}}}'
      - sleep 12
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [shop, nodes, placement], say: [nodes, placement] }
    intro: The greeting is now part of the pod template, and the cook has kindly released a new one. But your nodes are full.
    wrongPage: Pay the cook
    cook:
      taunt: You will love my release. Trust me.
      defeat: Twenty coins? For a teapot?
    tasks:
      - text: Get his rollout moving, without ever closing the shop.
        told: [shop]
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.image: 'orrery/shop:2.0', spec.containers.0.env.GREETING.value: { contains: Soup } } }
          - { objects: Deployment/shop, where: { spec.replicas: { atLeast: 4 }, spec.template.spec.containers.0.resources.requests.cpu: 1500m } }
          - { pods: all, node: kind-control-plane, count: 0 }
        always:
          - holds: { endpoints: shop }
            broken: For a while, no pod was ready, and customers found the door locked.
        hints:
          - when: { pods: all, node: kind-control-plane }
            text: That node is reserved for the control plane. Start this step again, and make do with the two workers.
            rewind: true
          - when: { not: { objects: Deployment/shop, where: { spec.replicas: { atLeast: 4 }, spec.template.spec.containers.0.resources.requests.cpu: 1500m } } }
            text: The shop needs four pods with their original requests. Restore those, and change how the pods are replaced.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: { not: 'orrery/shop:2.0' } } }
            text: Going back keeps the old pods, and they give everything away. Start this step again.
            rewind: true
          - when: { objects: Deployment/shop, where: { spec.strategy.rollingUpdate.maxUnavailable: { above: 0 }, spec.paused: { not: true } } }
            text: It moves! Each old pod that leaves makes room for a new one. Do you dare to go faster?
          - when: { objects: Deployment/shop, where: { spec.strategy.rollingUpdate.maxSurge: { above: 1 } } }
            text: Now even more new pods are queuing, and there is still no room for any of them.
          - text: The new pod waits for room, and the old pods wait for the new one. Who could give way?
        solution:
          - |-
            kubectl patch deployment shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":2}}}}'
      - text: His pods sell soup! An earlier release showed the price of a teapot. Bring that one back with kubectl.
        afterPrevious: true
        told: [shop]
        touch: false
        until:
          - { pods: app=shop, are: ready, count: 4, where: { spec.containers.0.env.GREETING.value: 'Teapots, 20 coins' } }
        always:
          - holds: { endpoints: shop }
            broken: For a while, no pod was ready, and customers found the door locked.
        hints:
          - when: { ran: kubectl rollout history, strict: true, latest: true }
            text: Add `--revision=1` to look inside a revision. `undo` can jump to one with `--to-revision`.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.GREETING.value: { contains: free } } }
            text: In this release, everything is free again. The price is in an earlier revision.
          - when: { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.GREETING.value: { contains: Opening } } }
            text: Too far! That release is from before you opened.
          - when: [{ ran: kubectl rollout undo, strict: true }, { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.GREETING.value: { contains: Soup } } }]
            text: Soup again! A second undo only undoes the first. Try `kubectl rollout history deployment shop`.
          - text: '`kubectl rollout history deployment shop` lists the revisions.'
        solution: [kubectl rollout undo deployment shop --to-revision=2]
    say: The price is back on your page. On full nodes, an old pod has to make room first, which `maxUnavailable` allows. An undo can reach any stored revision with `--to-revision`.

  - name: A quiet release
    view: idea/cluster
    shop: false
    speed: 2
    prepare:
      - kubectl patch deployment shop -p '{"spec":{"replicas":4,"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxUnavailable":1}},"template":{"spec":{"containers":[{"name":"shop","image":"orrery/shop:1.0","env":[{"name":"GREETING","value":"Teapots, 20 coins"}]}]}}}}'
      - kubectl rollout status deployment shop
      - sleep 5
    prepareReason: From now on, only one pod at a time may be unavailable.
    assumes: { intro: [shop, '1.0', '1.1', requests] }
    intro: The release with the price still runs version 1.0. At the start of this lesson, the update to 1.1 closed your shop.
    tasks:
      - text: Release version 1.1 with kubectl. Keep the price, and keep the shop open.
        told: [shop]
        until:
          - { pods: app=shop, are: ready, count: 4, where: { spec.containers.0.image: 'orrery/shop:1.1', spec.containers.0.env.GREETING.value: 'Teapots, 20 coins' } }
          - { objects: Deployment/shop, where: { spec.template.spec.containers.0.image: 'orrery/shop:1.1' } }
        always:
          - holds: { endpoints: shop }
            broken: For a while, no pod was ready, and customers found the door locked.
        hints:
          - text: The command has the form `kubectl set image deployment/shop shop=IMAGE`.
        solution:
          - kubectl set image deployment/shop shop=orrery/shop:1.1
    say: The new version is out, and somebody was at the counter the whole time.
