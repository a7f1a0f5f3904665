lesson: 1
title: Reading and writing YAML
tagline: How do I describe a pod in a file?
description: You read, change and fix a manifest, and then write one in an empty editor.
minutes: 9
parts: [kubectl, apiserver, etcd]
explainedIn: [api-server, apply]
cluster: { workers: 2 }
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
  stock.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: stock
    spec:
      containers:
        - name: stock
          image: orrery/stock:1.0
      ports:
        - containerPort: "8080"
stops:
  - name: A pod in a file
    view: idea/labels
    edit: shop.yaml
    intro: |-
      A manifest describes an object, much as a Compose file describes a container. `apiVersion` and `kind` say what type it is, `metadata` names it, and `spec` says what you want. Click a line to see what it means.
    tasks:
      - text: Press Apply, which sends the file to the cluster.
        until: { pods: shop, are: ready }
        solution: [kubectl apply -f shop.yaml]
      - text: 'Labels are tags of your own choice. Add `tier: web` on a new line below `app: shop`, and apply again.'
        until: { pods: shop, where: { metadata.labels.tier: web } }
        hints:
          - when: { output: 'unknown field "metadata.tier"', latest: true }
            text: In YAML, indentation says what belongs to what. `tier` has to begin in the same column as `app`.
          - when: { output: error converting YAML, latest: true }
            text: A line has a key, a colon, a space and a value. `tier` has to begin in the same column as `app`.
          - text: Put the cursor at the end of line 6 and press Enter. The new line is already indented correctly.
        solution:
          - write: &labelled
              shop.yaml: |
                apiVersion: v1
                kind: Pod
                metadata:
                  name: shop
                  labels:
                    app: shop
                    tier: web
                spec:
                  containers:
                    - name: shop
                      image: orrery/shop:1.0
          - kubectl apply -f shop.yaml
    say: The first apply said "created", and the second said "configured". `apply` makes the cluster match the file, whether the object exists or not.

  - name: The same file again
    intro: If you repeat a `docker run`, you get a second container, or an error because the name is taken.
    prepare:
      - write: *labelled
      - kubectl apply -f shop.yaml || kubectl replace --force -f shop.yaml && kubectl apply -f shop.yaml
      - wait: { pods: shop, are: ready }
    question:
      ask: A pod runs, and we apply its unchanged file once more. What happens?
      answers:
        - text: A second pod starts
          misconception: Applying a file runs it, as docker run does.
          happens: { pods: all, are: new }
        - text: kubectl reports that the name is taken
          misconception: Apply can only create objects.
          happens: { output: already exists }
        - text: The pod's container restarts
          misconception: Every apply restarts what the file describes.
          happens: { restarts: shop }
        - text: Nothing in the cluster changes
          right: true
          happens: { output: unchanged }
      evidence: { text: kubectl says "unchanged"., mark: unchanged, look: [Pod/default/shop] }
    do: [kubectl apply -f shop.yaml, kubectl get pods]
    say: A manifest describes a state and not an action. You can keep it in Git and apply it as often as you like.

  - name: Lists begin with a dash
    view: apps
    edit: shop.yaml
    request: kubectl exec shop -- curl -s localhost:8080
    intro: |-
      `containers` is a list. Each entry begins with a dash, and its other fields line up below the first one. `env` is a list too, and does what `docker run -e` does. Each of its entries has a `name` and a `value`.
    tasks:
      - text: Below `image`, add `env` with the variable `GREETING` and the value `Hello`. Apply it.
        until:
          any:
            - { output: pod updates may not change }
            - { pods: shop, where: { spec.containers.0.env.GREETING.value: '*' } }
        hints:
          - when: { output: 'unknown field "spec.env"', latest: true }
            text: '`env` belongs to the container, so it has to begin in the same column as `image`.'
          - when: { output: cannot unmarshal, latest: true }
            text: '`env` is a list with fixed fields. Its entry has two lines: `- name: GREETING`, and `value: Hello` below `name`.'
          - text: Press Enter at the end of the last line, type `env` and choose it from the list. Then press Ctrl-Space to see the fields of an entry.
        solution:
          - write: &greeting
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
                          value: Hello
          - kubectl apply -f shop.yaml
      - text: The cluster refuses, because most of a pod's `spec` cannot be changed. Delete the pod, and apply again.
        until: { pods: shop, are: ready, where: { spec.containers.0.env.GREETING.value: '*' } }
        hints:
          - when: { objects: Pod/shop, count: 0 }
            text: The old pod is gone. Apply the file to create the new one.
          - when: [{ pods: shop, are: new }, { pods: shop, where: { spec.containers.0.env.GREETING.value: '*' }, count: 0 }]
            text: The new pod has no variable named `GREETING` with a value. Correct the file, delete the pod, and apply again.
          - text: '`kubectl delete pod shop` deletes it, and so does `kubectl delete -f shop.yaml`.'
        solution:
          - write: *greeting
          - kubectl delete pod shop --ignore-not-found
          - kubectl apply -f shop.yaml
      - text: Press "Send a request" to see the greeting.
        afterPrevious: true
        until: { ran: curl, contains: version }
        solution: ['kubectl exec shop -- curl -s localhost:8080']
    say: Pods are replaced rather than changed, just like containers. In the next lesson a Deployment will do the replacing for you.

  - name: Read the error
    edit: stock.yaml
    intro: A colleague has written a manifest for the shop's stock service. It has two mistakes. The cluster checks every manifest, and stores nothing that is invalid.
    tasks:
      - text: Apply the file, and read the error.
        until: { any: [{ output: Error from server }, { objects: Pod/stock }] }
        solution: [kubectl apply -f stock.yaml]
      - text: Fix the file until the pod `stock` runs with its port 8080.
        until: { pods: stock, are: ready, where: { spec.containers.0.ports.0.containerPort: 8080 } }
        hints:
          - when: { pods: stock, where: { spec.containers.0.ports: { exists: false } } }
            text: The pod runs, but it declares no port. Put `ports` back under the container, delete the pod and apply again.
          - when: { output: cannot unmarshal string, latest: true }
            text: '"Cannot unmarshal string" means that a number was expected. In YAML, quotes make a value a string.'
          - when: { output: 'unknown field "spec.ports"', latest: true }
            text: '`spec.ports` is the path of the field that is wrong. A pod has no ports, but a container has.'
          - text: Indent the last two lines by four more spaces, so that `ports` lines up with `image`.
          - text: Remove the quotes around 8080.
        solution:
          - write:
              stock.yaml: |
                apiVersion: v1
                kind: Pod
                metadata:
                  name: stock
                spec:
                  containers:
                    - name: stock
                      image: orrery/stock:1.0
                      ports:
                        - containerPort: 8080
          - kubectl delete pod stock --ignore-not-found
          - kubectl apply -f stock.yaml
    say: Wrong indentation and wrong types are the two most common mistakes. The error gives the path of the field, and `kubectl explain pod.spec.containers` lists what may stand there.

  - name: Accepted by the cluster
    intro: The cluster checks field names and types before it stores an object.
    question:
      ask: We apply a pod whose image has a typo, `ngnix` for `nginx`. What happens?
      answers:
        - text: kubectl reports an error, and no pod is created
          misconception: applied-runs
          happens: { objects: Pod/typo, count: 0 }
        - text: The pod is created, but its container never starts
          right: true
          happens: [{ output: created }, { pods: typo, are: unready }]
        - text: kubectl waits until the pull has failed, and reports that
          misconception: kubectl apply waits for the result, as docker run does.
          happens: { ran: kubectl apply, contains: pull }
      evidence: { text: kubectl said "created". The STATUS column shows the problem., mark: Image, look: [Pod/default/typo] }
    prepare:
      - write:
          typo.yaml: |
            apiVersion: v1
            kind: Pod
            metadata:
              name: typo
            spec:
              containers:
                - name: web
                  image: ngnix
    do:
      - kubectl apply -f typo.yaml
      - sleep 5; kubectl get pods
    until: { pods: typo, are: placed }
    say: '"Created" only means that the object is stored. The node pulls the image afterwards, so always check the result with `kubectl get`.'

  - name: Write your own
    edit: cache.yaml
    prepare: [kubectl delete pod typo --ignore-not-found]
    intro: Every manifest has `apiVersion`, `kind` and `metadata`, and most have a `spec`. You do not have to remember the rest, because Ctrl-Space lists what can stand at the cursor.
    tasks:
      - text: 'Write and apply a pod named `cache`, with one container that runs `redis:7`.'
        until: { pods: cache, are: ready, where: { spec.containers.*.image: { contains: 'redis:7' } } }
        hints:
          - when: { pods: cache, where: { spec.containers.0.image: { not: 'redis:7' } } }
            text: The pod exists, but its image is not `redis:7`. Correct it and apply again.
          - when: { pods: all, are: new, where: { metadata.name: { not: cache } } }
            text: Your pod is not named `cache`. A pod's name is `metadata.name`.
          - text: '`cat shop.yaml` in the terminal shows the earlier file.'
          - text: 'Begin with `apiVersion: v1` and `kind: Pod`. `metadata` needs a `name`. `spec` needs `containers`, a list whose entry has a `name` and an `image`.'
        solution:
          - write:
              cache.yaml: |
                apiVersion: v1
                kind: Pod
                metadata:
                  name: cache
                spec:
                  containers:
                    - name: redis
                      image: redis:7
          - kubectl apply -f cache.yaml
      - text: See all that the cluster has stored about it, with `kubectl get pod cache -o yaml`.
        until: { ran: kubectl get pod -o yaml, contains: 'name: cache' }
        solution: [kubectl get pod cache -o yaml]
    say: The cluster has filled in defaults, and added a `status`. You write the `spec`, which is what you want, and the cluster writes the `status`, which is what is true now.
