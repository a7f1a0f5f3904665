lesson: 2
revision: 6
title: Reading and writing YAML
tagline: How do I describe a pod in a file?
description: You open the shop from a file, change it, break it and fix it, and then undo the work of a saboteur.
minutes: 8
parts: [kubectl, apiserver, etcd]
explainedIn: [api-server, apply]
learned:
  - Read, change and repair the manifest of a pod.
  - Apply a file as often as you like.
  - Find out why a pod does not run although its file was accepted.
commands:
  - { run: kubectl apply -f shop.yaml, text: Make the cluster match a file }
  - { run: kubectl describe pod shop, text: Show a pod's details and what has happened to it }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  shop.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: shop
      labels:
        app: shop
    spec:
      containers:
        - name: shop
          image: orrery/shop:1.0
stops:
  - name: A pod in a file
    view: idea/cluster
    show: [workers, users]
    objects: [used]
    edit: shop.yaml
    prepare:
      - kubectl create service nodeport shop --tcp=80:8080
      - users: { to: Service/default/shop, via: '*', perSecond: 4 }
      - wait: { requests: unanswered, count: 8.. }
    assumes: { intro: [shop], say: [shop, requests] }
    intro: The shop is down. Luckily, its pod is written down in a file, called a manifest.
    docker: A manifest is the cluster's Compose file, in a different format.
    tasks:
      - text: '`kind` says what it is, `metadata` names it, and `spec` says what you want. Press Apply.'
        told: all
        until: [{ pods: shop, are: ready }, { requests: answered, count: 14.. }]
        solution: [kubectl apply -f shop.yaml]
    say: Open again! The button ran `kubectl apply -f shop.yaml`.

  - name: The same file again
    edit: shop.yaml
    prepare:
      - write:
          shop.yaml: |
            apiVersion: v1
            kind: Pod
            metadata:
              name: shop
              labels:
                app: shop
            spec:
              containers:
                - name: shop
                  image: orrery/shop:1.0
      - kubectl apply -f shop.yaml || kubectl replace --force -f shop.yaml && kubectl apply -f shop.yaml
      - wait: { pods: shop, are: ready }
    prepareReason: Your colleague has the original file, so this step begins with that one.
    assumes: { intro: [shop], say: [requests] }
    intro: A colleague has not heard that the shop is back, and is about to apply the file too.
    question:
      ask: A pod is running, and you apply its unchanged file again. What happens?
      answers:
        - text: A second pod starts
          reply: The file does not say "start a pod". It says "there is a pod named shop", which is already true.
          happens: { pods: all, are: new }
        - text: kubectl says that the name is taken
          reply: '`docker run` would. `apply` uses the name to find the pod, and compares it with the file.'
          happens: { output: already exists }
        - text: The container restarts
          reply: '`apply` changes only what differs from the file, and nothing differs.'
          happens: { restarts: shop }
        - text: Nothing changes at all
          right: true
          happens: { output: unchanged, strict: true }
      evidence: { text: 'kubectl says "unchanged", and no customer noticed.', mark: unchanged }
    tasks:
      - text: Leave the file as it is, and press Apply.
        told: [shop]
        until: { output: unchanged, strict: true }
        solution: [kubectl apply -f shop.yaml]
    say: A manifest describes how things should be. You can keep it in Git, and apply it as often as you like.

  - name: Put up a sign
    edit: shop.yaml
    intro: Teapots are on sale, and the page should say so. Like a container, a running pod cannot get new variables, so you replace it.
    tasks:
      - text: First get rid of the old pod, as you did with the thief.
        told: all
        until: { pods: shop, are: old, count: 0 }
        hints:
          - text: The verb is `delete`, the type is `pod`, and the name is in the picture.
        solution: [kubectl delete pod shop]
      - text: Reopen with a sign of your own, in the variable `GREETING`. `env` goes exactly below `image`.
        afterPrevious: true
        example: |
          env:
            - name: CURRENCY
              value: Euro
        mark: 'image:'
        until:
          - { pods: shop, are: ready, where: { spec.containers.0.env.GREETING.value: '*' } }
          - { reaches: Service/default/shop }
        hints:
          - when: { output: 'unknown field "spec.env"', latest: true }
            text: '`env` belongs to the container, so it has to begin in the same column as `image`.'
          - when: { output: 'unknown field "env"', latest: true }
            text: '`env` belongs to the container, so it has to begin in the same column as `image`.'
          - when: [{ pods: shop, are: new }, { pods: shop, where: { spec.containers.0.env.GREETING.value: '*' }, count: 0 }]
            text: The new pod has no variable named `GREETING` with a value. Correct the file, delete the pod, and apply again.
          - text: Add a line at the end. `value` has to begin in the same column as `name`.
        solution:
          - write: &sale
              shop.yaml: |
                apiVersion: v1
                kind: Pod
                metadata:
                  name: shop
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: shop
                      image: orrery/shop:1.0
                      env:
                        - name: GREETING
                          value: Teapots on sale
          - kubectl apply -f shop.yaml
    say: The sign is up. In YAML, indentation says what belongs to what, and a dash begins an entry of a list.

  - name: A slip of the finger
    view: idea/pod/Pod/default/shop
    shop: true
    edit: shop.yaml
    mark: 'image:'
    prepare:
      # The reader's file and sign stay, unless the file no longer works.
      - sed 's/shop:1.1/shop:1.0/' shop.yaml > /tmp/own.yaml || true
      - write: *sale
      - grep -q orrery/shop:1.0 /tmp/own.yaml && kubectl apply -f /tmp/own.yaml && cp /tmp/own.yaml shop.yaml || true
      - kubectl apply -f shop.yaml || kubectl replace --force -f shop.yaml && kubectl apply -f shop.yaml
      - wait: { pods: shop, are: ready }
      - sleep 5
    assumes: { intro: ['1.0', '11', '1.1'], say: [shop] }
    intro: The image is one of the few things that you can change in a running pod. Version 1.1 is out, and it is easy to mistype.
    question:
      ask: You apply a pod's file with an image that does not exist. What happens?
      answers:
        - text: kubectl refuses the file
          misconception: applied-runs
          reply: The cluster checks that the file is valid, but not whether the image exists. The node finds that out later.
          happens: { pods: shop, where: { spec.containers.0.image: 'orrery/shop:1.0' } }
        - text: It is accepted, and the pod fails
          right: true
          happens: [{ output: configured, strict: true }, { pods: shop, are: unready }]
        - text: kubectl waits for the download, and reports the error
          reply: '`docker run` waits. kubectl returns as soon as the cluster has stored what you want.'
          happens: { ran: kubectl apply, strict: true, contains: pull }
      evidence: { text: 'kubectl said "configured", and the shop went down.', mark: configured }
    tasks:
      - text: Make the mistake. Change `1.0` to `11`, and press Apply.
        until: { pods: shop, are: unready, where: { status.containerStatuses.0.state.waiting.reason: { oneOf: [ErrImagePull, ImagePullBackOff] } } }
        solution:
          - 'sed -i "s|image:.*|image: orrery/shop:11|" shop.yaml'
          - kubectl apply -f shop.yaml
    say: Accepted does not mean running. After an apply, check with `kubectl get pods`.

  - name: Ask the cluster why
    edit: shop.yaml
    speed: 5
    prepare:
      - >-
        kubectl get pod shop -o jsonpath='{.spec.containers[0].image}' | grep -q 'shop:1[.][01]$'
        && sed -i "s|image:.*|image: orrery/shop:11|" shop.yaml && kubectl apply -f shop.yaml && sleep 8 || true
    prepareReason: You were quick to fix it. The typo is back, so that you can see how to find one.
    assumes: { intro: [shop, '1.1'], say: [nodes] }
    intro: A real cluster has no picture, but it keeps notes on what happens to each pod. They are called events.
    docker: '`describe` is like `docker inspect`, with the events at the end.'
    tasks:
      - text: Ask kubectl to `describe` your pod. The reason is in the last lines.
        mark: not found
        told: [kubectl describe]
        until: { ran: kubectl describe, strict: true, contains: 'Containers:' }
        hints:
          - text: It has the same form as `kubectl delete pod shop`, with another verb.
        solution: [kubectl describe pod shop]
      - text: Get the shop running on version `1.1`.
        mark: 'image:'
        told: [shop]
        until: { pods: shop, are: ready, where: { spec.containers.0.image: 'orrery/shop:1.1' } }
        hints:
          - when: { pods: shop, where: { spec.containers.0.image: 'orrery/shop:1.1' } }
            text: The image is right now. The node will try again in a moment.
          - text: Correct the image in the file, and press Apply.
        solution:
          - 'sed -i "s|image:.*|image: orrery/shop:1.1|" shop.yaml'
          - kubectl apply -f shop.yaml
    say: You corrected the image in the manifest, and the node did the rest.

  - name: 'Puzzle: the cook''s revenge'
    view: idea/cluster
    shop: false
    edit: shop.yaml
    speed: 2
    prepare:
      - kubectl delete pods --all
      - write:
          shop.yaml: |
            apiVersion: v1
            kind: Pot
            metadata:
              name: shop
              labels:
                app: shop
            spec:
              containers:
                - name: shop
                  image: orrery/soup:1.1
                  env:
                    - name: PORT
                      value: '8008'
      - wait: { requests: unanswered, count: 8.. }
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [requests] }
    intro: 'Your pod is gone, and there is a greasy note on the door: "I have changed three things in your recipe. The cook."'
    cook:
      taunt: Three little changes. You will never find them all.
      defeat: All three? I should have made four.
    tasks:
      - text: Repair the file, and get your customers served again. Trying costs nothing.
        until:
          - { pods: app=shop, are: ready, where: { spec.containers.0.image: { contains: orrery/shop } } }
          - { requests: answered, count: 14.. }
          - { file: shop.yaml, contains: [Pod, orrery/shop] }
        hints:
          - when: [{ endpoints: shop }, { any: [{ file: shop.yaml, contains: Pot }, { file: shop.yaml, contains: orrery/soup }] }]
            text: A pod is running, but the cook's changes are still in your file. The next apply would fail again.
          - when: { output: 'no matches for kind "Pot"', latest: true }
            text: Only a cook would run a shop in a Pot. The cluster has never heard of one.
          - when: { output: pod updates may not change fields, latest: true }
            text: A running pod cannot get new variables. How did you put up your sign?
          - when: { pods: shop, where: { spec.containers.0.image: { contains: soup } } }
            text: The file is accepted, but the pod does not start. What is the node trying to download?
          - when: [{ pods: shop, are: ready }, { pods: shop, where: { spec.containers.0.image: { contains: orrery/shop } }, count: 0 }]
            text: The pod runs, but it is not your shop. That needs the image `orrery/shop:1.1`.
          - when: { pods: shop, are: ready, where: { spec.containers.0.env.PORT.value: { exists: true, not: '8080' } } }
            text: Two found! The pod runs, but your customers knock at port 8080 and nobody opens. What do its logs say?
          - text: Press Apply, and see what goes wrong first. `describe` and `logs` tell you the rest.
          - text: Look closely at `kind`, `image` and `PORT`.
        solution:
          - write:
              shop.yaml: |
                apiVersion: v1
                kind: Pod
                metadata:
                  name: shop
                  labels:
                    app: shop
                spec:
                  containers:
                    - name: shop
                      image: orrery/shop:1.1
                      env:
                        - name: PORT
                          value: '8080'
          - kubectl replace --force -f shop.yaml
    say: All three found! A file can be refused, a pod can fail to start, and a running app can be set up wrongly. You now know where to look for each.
