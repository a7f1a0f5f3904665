lesson: 2
revision: 7
title: Deployments
tagline: How do I keep several pods running?
description: You hand the shop to a Deployment, try hard to break it, and watch it heal.
minutes: 10
parts: [controller-manager, scheduler]
explainedIn: [controller-manager, scheduler]
learned:
  - Keep any number of identical pods running.
  - Explain why a deleted pod is replaced, and remove an app for good.
  - Write a Deployment, and change all its pods by changing one template.
commands:
  - { run: kubectl get deployments, text: List the Deployments and count their pods }
  - { run: kubectl scale deployment shop --replicas=3, text: Change the number of pods }
  - { run: kubectl delete pods -l app=shop, text: Delete all pods that have a label }
  - { run: kubectl delete deployment shop, text: Remove an app with all its pods }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: shop
    spec:
      replicas: 1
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
              image: orrery/shop:1.1
  baker.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: baker
    spec:
      # How many pods? Which are its own? What is in them?
stops:
  - name: Closed all night
    view: idea/cluster
    show: [workers, users, workloads]
    objects: [used]
    edit: shop.yaml
    mark: replicas
    prepare:
      - kubectl create service nodeport shop --tcp=80:8080
      - users: { to: Service/default/shop, via: '*', perSecond: 4 }
      - wait: { requests: unanswered, count: 8.. }
    assumes: { intro: [1], say: [shop, requests] }
    intro: Your only pod was lost at 3 a.m., and nobody replaced it. You need something that stays awake. It is called a Deployment.
    tasks:
      - text: '`template` describes a pod, and `replicas` says how many of them you want. Press Apply.'
        told: [Deployment]
        until:
          - { pods: app=shop, are: ready }
          - { requests: answered, count: 14.. }
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 1 } } }
        solution: [kubectl apply -f shop.yaml]
    say: The shop is open. This time you did not create the pod. You asked for one, and the cluster made it from the template. The `selector` tells the Deployment which pods are its own.

  - name: Say how many
    touch: ['scale-up/*', 'scale-down/*']
    prepare:
      - kubectl get deployment shop || kubectl create deployment shop --image=orrery/shop:1.1
      - kubectl scale deployment shop --replicas=1
      - sleep 20
    assumes: { intro: [shop, 2, 5, 3, requests], say: [helper] }
    intro: A program in the cluster, a controller, keeps comparing two numbers. One is how many pods you want, and the other is how many there are.
    docker: '`docker compose up --scale` counts the containers once. A controller never stops counting.'
    tasks:
      - text: One pod is one accident away from a closed shop. Press + in the picture until you have at least five.
        told: all
        until:
          - { pods: app=shop, count: 5.. }
          - { objects: Deployment/shop, where: { spec.replicas: { atLeast: 5 } } }
        solution: [kubectl scale deployment shop --replicas=5]
      - text: So many pods cost more than you need. Go down to three.
        afterPrevious: true
        told: [shop]
        until: [{ objects: Deployment/shop, where: { spec.replicas: 3 } }, { pods: app=shop, are: ready, count: 3 }]
        solution: [kubectl scale deployment shop --replicas=3]
    say: You changed only a number, and the controller created and deleted the pods. It keeps that number in a helper object, the ReplicaSet.

  - name: Try to break it
    view: idea/replicas/Deployment/default/shop
    shop: true
    touch: ['Pod/*']
    prepare:
      - kubectl scale deployment shop --replicas=3
      - sleep 30
    let:
      pod: { pods: app=shop, take: metadata.name }
    assumes: { intro: [shop, requests], say: [requests] }
    intro: In the first lesson, deleting one pod closed your shop. See if you can close it now.
    tasks:
      - text: Delete a pod in the picture, and watch the controller.
        told: [shop]
        until:
          - { pods: app=shop, are: new }
          - { pods: app=shop, are: ready, count: 3 }
          - { pods: app=shop, are: old, count: ..2 }
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 3 } } }
        solution: [kubectl delete pod $pod]
      - text: That was quick. Delete another one, and watch your customers this time.
        afterPrevious: true
        told: [shop]
        until:
          - { any: [{ pods: app=shop, are: new, count: 2.. }, { output: deleted, strict: true, count: 2.. }] }
          - { pods: app=shop, are: ready, count: 3 }
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 3 } } }
        solution: ["kubectl delete $(kubectl get pods -l app=shop --sort-by=.metadata.creationTimestamp -o name | head -1)"]
    say: Each time, the controller counted too few pods, and created what was missing. As long as one pod is left, it serves your customers.

  - name: All of them at once
    prepare:
      - kubectl scale deployment shop --replicas=3
      - sleep 30
    assumes: { intro: [shop, 3], say: [shop, 3, nodes] }
    intro: 'Every pod from the template carries the same tag, the label `app: shop`. With it, one command can hit them all.'
    question:
      ask: You delete all three pods of a Deployment at once. What happens?
      answers:
        - text: Three new pods start at once
          right: true
          happens: { pods: app=shop, are: new, count: 3 }
        - text: Nothing, as no pod is left to copy
          reply: New pods are made from the template, and not from other pods.
          happens: { pods: app=shop, count: 0 }
        - text: The last pod is protected
          reply: Nothing stops you from deleting a pod. The controller only repairs things afterwards.
          happens: { pods: app=shop, are: old }
        - text: The Deployment now wants no pods
          reply: Deleting pods changes the actual state. The desired state is still three pods.
          happens: { objects: Deployment/shop, where: { spec.replicas: 0 } }
      evidence: { text: 'The controller replaced all three, and the shop was back in seconds.' }
    tasks:
      - text: This command only lists them. Change it to wipe them all out.
        example: kubectl get pods -l app=shop
        told: [shop]
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { pods: app=shop, are: ready, count: 3 }
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 3 } } }
          - { ran: kubectl delete, strict: true }
        solution: [kubectl delete pods -l app=shop]
    say: The controller does not care why pods are missing. It does the same at 3 a.m., when a node has failed.

  - name: Change them all
    view: idea/cluster
    shop: false
    edit: shop.yaml
    mark: 'value:'
    prepare:
      - write:
          shop.yaml: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: shop
            spec:
              replicas: 3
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
                      image: orrery/shop:1.1
                      env:
                        - name: GREETING
                          value: Teapots on sale
      - kubectl apply -f shop.yaml || kubectl replace --force -f shop.yaml
      # Without these two settings, which later lessons teach, an update loses a few requests.
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","readinessProbe":{"tcpSocket":{"port":8080},"periodSeconds":2},"lifecycle":{"preStop":{"sleep":{"seconds":2}}}}]}}}}'
      - kubectl rollout status deployment shop
      - sleep 30
    prepareReason: Your colleague has added the sign to the template.
    assumes: { intro: [shop, 3], say: [shop, requests] }
    intro: A colleague has put up a sign for teapots, but they have sold out. Last time, you had to close the shop to change its sign.
    tasks:
      - text: Put a new sign on all three pods, without deleting any yourself.
        told: [shop]
        until:
          - { pods: app=shop, are: old, count: 0 }
          - { pods: app=shop, are: ready }
          - { pods: app=shop, where: { spec.containers.0.env.GREETING.value: Teapots on sale }, count: 0 }
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 3 }, spec.template.spec.containers.0.env.GREETING: { exists: true } } }
          - { pods: app=shop, are: leaving, count: 0 }
        always:
          - holds: { ran: kubectl delete pod, strict: true, count: 0 }
            broken: You deleted a pod yourself. Change the template, and leave the pods to the Deployment.
          - holds: { endpoints: shop }
            broken: For a while, no pod was ready, and customers found the door locked.
        hints:
          - when:
              - { pods: app=shop, are: new, where: { status.conditions.Ready.status: 'True' } }
              - { objects: Deployment/shop, where: { spec.template.spec.containers.0.env.GREETING.value: Teapots on sale } }
            text: The pods are new, but they still sell teapots. Each one gets its sign from the template.
          - text: Write a new greeting in the last line, and press Apply.
        solution:
          - write:
              shop.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: shop
                spec:
                  replicas: 3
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
                          image: orrery/shop:1.1
                          env:
                            - name: GREETING
                              value: Mugs on sale
          - kubectl apply -f shop.yaml
    say: The template changed, so the Deployment replaced the pods one by one. The shop stayed open.

  - name: Write your own
    edit: [baker.yaml, shop.yaml]
    mark: '# How many'
    prepare:
      - kubectl get deployment shop || kubectl create deployment shop --image=orrery/shop:1.1
    assumes: { intro: [shop, baker, '1.27', 2], say: [baker] }
    intro: The baker wants a website too, and she has heard that you know how. Your `shop.yaml` is in the other tab, so borrow what you need.
    tasks:
      - text: 'Finish `baker.yaml`, so that it runs two pods of the image `nginx:1.27`, with the label `app: baker`.'
        told: all
        until:
          - { objects: Deployment/baker, where: { spec.replicas: 2, spec.template.spec.containers.0.image: { contains: 'nginx:1.27' } } }
          - { pods: app=baker, are: ready, count: 2 }
          - { objects: Deployment/shop }
        hints:
          - when: { output: 'spec.selector: Required', latest: true }
            text: It still needs a `selector` and a `template`. Copy both from the tab `shop.yaml`, and change the label and the image.
          - when: { output: 'containers: Required', latest: true }
            text: The selector is there. Now describe one pod under `template`, with its label and its container, as in `shop.yaml`.
          - when: { output: does not match template, latest: true }
            text: Nearly! The label under `selector` and the one under `template` must be the same.
          - when: { objects: Deployment/baker, where: { spec.template.metadata.labels.app: { not: baker } } }
            text: 'Her pods need the label `app: baker`, in both the selector and the template. A selector cannot be changed, so first run `kubectl delete deployment baker`.'
          - when: { objects: Deployment/baker, where: { spec.template.spec.containers.0.image: { contains: shop } } }
            text: That is your shop under her name. She needs the image `nginx:1.27`.
          - when: { objects: Deployment/baker, where: { spec.template.spec.containers.0.image: { not: 'nginx:1.27' } } }
            text: She asked for exactly the image `nginx:1.27`.
          - when: { objects: Deployment/baker, where: { spec.replicas: { not: 2 }, status.readyReplicas: { atLeast: 1 } } }
            text: It works, but she asked for two pods.
          - text: '`spec` has three parts. `replicas` says how many pods, `selector` says which label they have, and `template` describes one pod with that label.'
        solution:
          - write:
              baker.yaml: |
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: baker
                spec:
                  replicas: 2
                  selector:
                    matchLabels:
                      app: baker
                  template:
                    metadata:
                      labels:
                        app: baker
                    spec:
                      containers:
                        - name: web
                          image: nginx:1.27
          - kubectl apply -f baker.yaml
    say: The baker has a Deployment now. Nearly every one that you will meet has `replicas`, a `selector` and a `template`.

  - name: The app that will not leave
    prepare:
      - kubectl create deployment experiment --image=nginx:1.27 --replicas=4
      - wait: { pods: app=experiment, are: ready, count: 4 }
    assumes: { intro: [shop, baker, experiment], say: [experiment] }
    intro: A colleague's Deployment, `experiment`, is crowding your shop and the baker's site.
    question:
      ask: You delete a Deployment. What happens to its pods?
      answers:
        - text: They keep running, but are no longer replaced
          reply: Each pod records who owns it, and the cluster removes whatever has lost its owner.
          happens: { pods: app=experiment, are: old }
        - text: They are deleted, and new ones start
          reply: The replica count is deleted with the Deployment, so nothing asks for new pods.
          happens: { pods: app=experiment, are: new }
        - text: They are deleted along with it
          right: true
          happens: { pods: app=experiment, count: 0 }
      evidence: { text: The pods of `experiment` are gone too. }
    tasks:
      - text: Get rid of `experiment` for good.
        told: all
        until:
          - { objects: Deployment/experiment, count: 0 }
          - { pods: app=experiment, count: 0 }
          - { objects: Deployment/shop }
          - { pods: app=experiment, are: leaving, count: 0 }
        hints:
          - when: [{ pods: app=experiment, are: new }, { objects: Deployment/experiment, where: { spec.replicas: 4 } }]
            text: They keep coming back, because the Deployment still wants four.
          - when: { objects: Deployment/experiment, where: { spec.replicas: 0, status.replicas: { exists: false } } }
            text: The pods are gone, but the Deployment is still there, and anybody can scale it up again.
          - text: The verb is `delete`, the type is `deployment`, and the name is `experiment`.
        solution: [kubectl delete deployment experiment]
    say: To get rid of an app, delete its Deployment.

  - name: 'Puzzle: who sells the soup?'
    prepare:
      - kubectl get deployment baker || kubectl create deployment baker --image=nginx:1.27 --replicas=2
      - kubectl get deployment shop || kubectl create deployment shop --image=orrery/shop:1.1
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: helper }
          spec:
            replicas: 2
            selector: { matchLabels: { app: shop, by: cook } }
            template:
              metadata: { labels: { app: shop, by: cook } }
              spec:
                containers:
                  - name: helper
                    image: orrery/shop:1.0
                    lifecycle: { preStop: { sleep: { seconds: 2 } } }
                    env: [{ name: GREETING, value: 'Soup! Pay the cook' }]
      - wait: { pods: by=cook, are: ready, count: 2 }
      - kubectl scale deployment shop --replicas=0
      - sleep 12
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [shop, 3], say: [shop, requests] }
    intro: Look at your sign! The cook is back, and he has learned about Deployments too. Every coin now goes to him.
    wrongPage: Pay the cook
    cook:
      taunt: Soup for everybody, and every coin for me!
      defeat: My beautiful Deployment!
    tasks:
      - text: Take your shop back. You want at least three pods of your own, and none of his.
        told: [shop, cook]
        until:
          - { objects: Deployment/shop, where: { status.readyReplicas: { atLeast: 3 } } }
          - { not: { objects: Deployment/helper, where: { spec.replicas: { above: 0 } } } }
          - { pods: by=cook, count: 0 }
          - { pods: by=cook, are: leaving, count: 0 }
          - { pods: app=baker }
          - { load: failing, count: 0 }
          - { rules: shop, count: 3.. }
        hints:
          - when: { objects: Deployment/baker, count: 0 }
            text: The poor baker had nothing to do with it. Turn back time, and follow the pipes to see who gets your customers.
            rewind: true
          - when: { objects: Deployment/shop, count: 0 }
            text: That was your own Deployment, and the cook is delighted. Turn back time.
            rewind: true
          - when: { objects: Deployment/baker, where: { spec.replicas: 0 } }
            text: The baker only sells bread. Give her back her pods.
          - when: [{ pods: by=cook, count: 0 }, { objects: Deployment/shop, where: { spec.replicas: 0 } }]
            text: The cook is out, but now nobody serves at all! How many pods does your own Deployment want?
          - when: [{ pods: by=cook, count: 0 }, { objects: Deployment/shop, where: { spec.replicas: { below: 3 } } }]
            text: The sign is yours again, but you wanted three pods.
          - when: { pods: by=cook, are: new }
            text: '"Delete as many as you like!" laughs the cook. Something keeps making new pods for him.'
          - when: [{ pods: by=cook }, { objects: Deployment/shop, where: { spec.replicas: { above: 0 } } }]
            text: Your pods are back, but watch the sign. Some customers still get soup.
          - text: '`kubectl get deployments` shows who wants how many pods. Two of its lines should worry you.'
        solution: [kubectl scale deployment shop --replicas=3, kubectl rollout status deployment shop, sleep 2, kubectl delete deployment helper --ignore-not-found]
    say: 'The shop is yours again. But how did he get your customers? His pods wore your label, `app: shop`. The next lesson shows why that works.'
