lesson: 2
revision: 5
title: Names and namespaces
tagline: How do several teams share a cluster?
description: The stock app has moved to another team's namespace, and the shop has to find it there.
minutes: 7
parts: [dns, apiserver]
explainedIn: [dns]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
learned:
  - Look into another namespace with `-n`.
  - Run a second copy of an app in a namespace of its own.
  - Call a Service in another namespace as `SERVICE.NAMESPACE`.
commands:
  - { run: kubectl get services -n depot, text: Lists the Services of one namespace. }
  - { run: kubectl get pods -A, text: Lists the pods of all namespaces. }
  - { run: kubectl create namespace test, text: Creates a namespace. }
  - { run: kubectl apply -f stock.yaml -n test, text: Applies a file in that namespace. }
files:
  stock.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: stock
    spec:
      replicas: 1
      selector:
        matchLabels:
          app: stock
      template:
        metadata:
          labels:
            app: stock
        spec:
          containers:
            - name: stock
              image: orrery/stock:1.0
    ---
    apiVersion: v1
    kind: Service
    metadata:
      name: stock
    spec:
      selector:
        app: stock
      ports:
        - port: 80
          targetPort: 8080
  config.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: shop-config
    data:
      GREETING: Welcome to the shop
      STOCK_HOST: stock
stops:
  - name: Where has the stock gone?
    view: idea/cluster
    show: [workers, users, objects]
    objects: [used]
    prepare:
      - kubectl create secret generic payment --from-literal=key=teapot123
      - kubectl create namespace depot
      - apply: config.yaml
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 2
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
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
          spec:
            selector:
              app: shop
            ports:
              - port: 80
                targetPort: 8080
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: stock
            namespace: depot
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: stock
            template:
              metadata:
                labels:
                  app: stock
              spec:
                containers:
                  - name: stock
                    image: orrery/stock:1.0
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: stock
            namespace: depot
          spec:
            selector:
              app: stock
            ports:
              - port: 80
                targetPort: 8080
      - wait: [{ pods: all, are: ready, count: 2 }, { rules: shop, count: 2 }, { rules: stock, namespace: depot }]
      - users: { to: Service/default/shop/stock, from: kind-worker, perSecond: 1 }
      - wait: { requests: unanswered, count: 5.. }
    assumes: { intro: [stock, shop], say: [stock, shop] }
    intro: Your stock page is broken. The Service `stock` has moved from `default` to the depot team's namespace, a kind of folder.
    docker: Compose projects keep their names apart in a similar way.
    tasks:
      - text: '`kubectl get services` shows only your namespace. Add `-n depot` to look into theirs, or `-A` to see all of them.'
        mark: stock
        told: all
        until: { ran: kubectl get, strict: true, contains: stock }
        hints:
          - when: { ran: kubectl get services, strict: true, latest: true }
            text: There is no `stock` in this list. Run `kubectl get services -n depot`.
        solution: [kubectl get services -n depot]
      - text: This command calls `stock` from a pod of the shop. Try it, and then call `shop` instead.
        example: kubectl exec deployment/shop -- curl -sS stock
        until: { ran: kubectl exec, strict: true, contains: Welcome to the shop (version }
        hints:
          - when: { output: Could not resolve host, latest: true }
            text: That name is unknown here. Now put `shop` at the end of the command.
        solution: [kubectl exec deployment/shop -- curl -sS shop]
    say: A pod looks up a short name in its own namespace. There is a `shop` in `default`, but no `stock`.
    sayIf: { objects: Service/stock, count: 0 }

  - name: Across the border
    view: idea/namespaces
    shop: true
    touch: [name/stock.depot]
    prepare:
      - kubectl get pod client || kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity
      - wait: { pods: client, are: ready }
      - users: { name: client, to: 'http://stock', from: Pod/default/client, perSecond: 1.5 }
      - sleep 3
    assumes: { intro: [stock, client], say: [requests] }
    intro: A longer name says where to look. The Service comes first and its namespace second, as in `stock.depot`.
    question:
      ask: A pod calls a Service in another team's namespace, by a name that includes the namespace. What happens?
      answers:
        - text: The connection is blocked
          misconception: namespaces-isolate
          reply: Separate Docker networks would block it. Namespaces all share one network.
          happens: { reaches: 'http://stock.depot', from: client, count: 0 }
        - text: The name is not found
          reply: The cluster has one name server, which knows the Services of every namespace.
          happens: { reaches: 'dns:stock.depot.svc.cluster.local', from: client, count: 0 }
        - text: It gets an answer
          right: true
          happens: { reaches: 'http://stock.depot', from: client }
      evidence: { text: The requests cross into `depot`. }
    tasks:
      - text: The pod `client` cannot find `stock` either. In the picture, make it call `stock.depot`.
        told: all
        until: { requests: answered, count: 2.. }
        solution:
          - users: { name: client, to: 'http://stock.depot', from: Pod/default/client, perSecond: 1.5 }
    say: Namespaces separate names, but not traffic. A later lesson shows how to block traffic.

  - name: A namespace of your own
    speed: 2
    prepare:
      - users: { name: client, to: 'http://stock.test', from: Pod/default/client, perSecond: 1.5 }
      - sleep 3
    assumes: { intro: [stock, client, requests], say: [stock, requests] }
    intro: You want a copy of the stock app to experiment with. The client is already calling `stock.test`, which does not exist yet.
    question:
      ask: One namespace has a Service named `stock`. You apply another Service `stock` in a second namespace. What happens?
      answers:
        - text: It is refused, because the name is taken
          reply: A name has to be unique only within its namespace.
          happens: { objects: Service/stock, namespace: test, count: 0 }
        - text: Both exist, side by side
          right: true
          happens: { objects: Service/stock, namespace: '*', count: 2.. }
        - text: It replaces the first one
          reply: That would happen in the same namespace. In another one, it is another object.
          happens: { objects: Service/stock, namespace: depot, count: 0 }
      evidence: { text: Both `stock.test` and `stock.depot` exist now. }
    files: [stock.yaml]
    tasks:
      - text: Make the client's calls succeed. Use `kubectl create namespace NAME`, and then apply `stock.yaml` in that namespace.
        told: [test, stock]
        until:
          - { rules: stock, namespace: test }
          - { objects: Service/stock, namespace: depot }
          - { reaches: 'http://stock.test', from: client }
        hints:
          - when: { objects: Service/stock }
            text: That went to `default`. Undo it with `kubectl delete -f stock.yaml`, and apply it with `-n test`.
          - when: [{ objects: Namespace/test }, { objects: Service/stock, namespace: test, count: 0 }]
            text: The namespace is still empty. `kubectl apply` takes `-n` too.
          - text: The client calls `stock.test`, so the namespace has to be named `test`.
        solution: [kubectl create namespace test, kubectl apply -f stock.yaml -n test]
    say: One file can serve every namespace. That is how teams keep a test copy beside the real app.

  - name: 'Puzzle: the empty shelves'
    view: idea/cluster
    objects: [Deployment, Pod, Service]
    shop: false
    edit: config.yaml
    mark: STOCK_HOST
    speed: 2
    prepare:
      - kubectl delete -f stock.yaml --ignore-not-found
      - kubectl delete namespace depot test --ignore-not-found
      - kubectl create namespace kitchen; kubectl create namespace pantry
      - kubectl create deployment stock --image=orrery/stock:1.0 -n pantry
      - kubectl expose deployment stock --name=kitchen --port=80 --target-port=8080 -n pantry
      - kubectl run soup --image=orrery/shop:1.1 --env='GREETING=No teapots. Have some soup!' -n kitchen
      - kubectl expose pod soup --name=pantry --port=80 --target-port=8080 -n kitchen
      - wait: [{ rules: kitchen, namespace: pantry }, { rules: pantry, namespace: kitchen }]
      - users: stop
      - kubectl delete pod client --now --ignore-not-found
      - users: { to: Service/default/shop/stock, from: kind-worker, perSecond: 2 }
      - sleep 6
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [stock, shop], say: [kitchen] }
    intro: The shop calls the name in `STOCK_HOST`. But the cook has carried off the stock, and the depot is gone.
    cook:
      taunt: Stock? What stock? I see none in here.
      defeat: Nobody is allowed in my kitchen!
    tasks:
      - text: Find the teapots, and show them on the shop's stock page.
        until:
          - { reaches: 'http://shop/stock', from: app=shop, contains: namespace pantry }
          - { load: failing, count: 0 }
        hints:
          - when: { pods: app=stock, namespace: pantry, count: 0 }
            text: Those were your teapots! Turn back time. You do not have to move them. Just call their Service.
            rewind: true
          - when: { objects: ConfigMap/shop-config, namespace: pantry }
            text: A pod can use only the ConfigMaps of its own namespace, and the shop runs in `default`.
          - when: { objects: ConfigMap/shop-config, where: { data.STOCK_HOST: { contains: kitchen.pantry } } }
            text: The name is right. Only pods that start from now on get it.
          - when: { objects: ConfigMap/shop-config, where: { data.STOCK_HOST: { contains: pantry.kitchen } } }
            text: That is the Service `pantry` in the namespace `kitchen`, and it serves soup. Which half of a name is the namespace?
          - when: [{ objects: ConfigMap/shop-config, where: { data.STOCK_HOST: { contains: stock.pantry } } }, { objects: Service/stock, namespace: pantry, count: 0 }]
            text: That is the right namespace, but callers need the name of the Service, and the cook has changed it.
          - when: { objects: ConfigMap/shop-config, where: { data.STOCK_HOST: { oneOf: [stock.depot, stock.test] } } }
            text: That namespace no longer exists. `-A` shows what is in all the others.
          - when: { objects: ConfigMap/shop-config, where: { data.STOCK_HOST: { oneOf: [kitchen, pantry, pantry/kitchen, kitchen/pantry, stock.kitchen] } } }
            text: The name of a Service in another namespace has the form `SERVICE.NAMESPACE`.
          - when: { objects: Service/stock }
            text: That is only a copy for experiments. Your real teapots are still where the cook has put them.
          - when: { pods: soup, namespace: kitchen, count: 0 }
            text: The soup is down the drain, but your shelves are still empty.
          - text: Compare `kubectl get pods -A` with `kubectl get services -A`.
          - text: Change `STOCK_HOST`, apply the file, and restart the Deployment.
        solution:
          - write:
              config.yaml: |
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: shop-config
                data:
                  GREETING: Welcome to the shop
                  STOCK_HOST: kitchen.pantry
          - kubectl apply -f config.yaml
          - kubectl rollout restart deployment shop
    say: The teapots are back, and the cook sulks in his kitchen. A pod can call a Service in any namespace, as long as it names the Service first and the namespace second.
