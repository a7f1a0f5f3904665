lesson: 2
revision: 6
title: Ingress and Gateway
tagline: How do users get in?
description: Customers on the internet cannot reach your shop. You open one front door, and send each URL to the right app.
minutes: 10
parts: [services, cloud]
explainedIn: [request, cloud-controller]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
learned:
  - Explain why an Ingress needs a controller.
  - Add a path to an Ingress, and tell which rule a URL matches.
  - Read an HTTPRoute of the Gateway API, and correct where it leads.
commands:
  - { run: kubectl get ingress, text: Lists the Ingresses with their hosts and addresses. }
  - { run: kubectl describe ingress shop, text: Shows each rule and the pods behind it. }
  - { run: 'kubectl get gateways,httproutes', text: Lists the Gateways and their routes. }
files:
  ingress.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      name: shop
    spec:
      ingressClassName: nginx
      rules:
        - host: shop.test
          http:
            paths:
              - path: /
                pathType: Prefix
                backend:
                  service:
                    name: shop
                    port:
                      number: 80
  route.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      parentRefs:
        - name: public
      hostnames: [shop.test]
      rules:
        - backendRefs:
            - name: shop
              port: 80
        - matches:
            - path:
                value: /api
          backendRefs:
            - name: stock
              port: 80
stops:
  - name: Nobody is at the door
    view: idea/cluster
    show: [workers, users, workloads, objects]
    objects: [used]
    speed: 5
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot123
      - apply: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: orders }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom: [{ configMapRef: { name: shop-config } }, { secretRef: { name: payment } }]
                    readinessProbe: { httpGet: { path: /healthz, port: 8080 } }
                    resources: { requests: { cpu: 200m, memory: 64Mi } }
                    volumeMounts: [{ name: data, mountPath: /data }]
                volumes: [{ name: data, persistentVolumeClaim: { claimName: orders } }]
      - kubectl expose deployment shop --port=80 --target-port=8080
      - wait: { rules: shop }
      - kubectl create deployment stock --image=orrery/stock:1.0
      - kubectl expose deployment stock --port=80 --target-port=8080
      - wait: { rules: stock }
      # The controller is to run on a worker, so that the customers do not depend on the control plane's machine.
      - "sed -i 's|node-role.kubernetes.io/control-plane: .*|kubernetes.io/hostname: kind-worker|' examples/install/ingress-nginx.yaml"
      - apply: ingress.yaml
      - printf "127.0.0.1 localhost\n%s shop.test www.shop.test\n" $(kubectl get node kind-worker -o jsonpath='{.status.addresses[0].address}') > /etc/hosts
      - users: { to: 'http://kind-worker/', host: shop.test, perSecond: 3 }
      - wait: { requests: unanswered, count: 4.. }
    assumes: { intro: [shop, requests], say: [requests] }
    intro: Customers type `shop.test`, and get nothing. You have a rule that sends them to the shop, called an Ingress. But a rule needs a proxy that follows it.
    docker: It is like nginx or Traefik in front of your Compose services.
    tasks:
      - text: Install the missing proxy, an Ingress controller.
        example: kubectl apply -f examples/install/ingress-nginx.yaml
        until:
          - { requests: answered, count: 2.. }
          - { objects: IngressClass }
          - { load: failing, count: 0 }
        lasts: false
        hints:
          - when: { objects: IngressClass }
            text: The controller is on its way. It is a pod too, so it has to start first.
        solution: [kubectl apply -f examples/install/ingress-nginx.yaml]
    say: Your first customers from outside are in. Kubernetes has no built-in Ingress controller. A single one can serve all your apps.

  - name: Two apps at one address
    view: idea/routes/Ingress/default/shop
    shop: true
    choices: { requests: typed }
    edit: ingress.yaml
    mark: 'path: /'
    prepare:
      - users: { to: 'http://kind-worker/api', host: shop.test, perSecond: 3 }
      - sleep 3
    assumes: { intro: [shop, stock] }
    intro: Your phone app asks `shop.test/api` for the stock, but gets the shop's front page.
    wrongPage: Welcome
    tasks:
      - text: Send `/api` to the Service `stock`, and keep the front page for the shop. Use the rule in the file as an example.
        told: [shop, stock]
        until:
          - { objects: Ingress/shop, where: { spec.rules.*.http.paths: { has: { path: /api, pathType: Prefix, backend.service.name: stock } } } }
          - { reaches: 'http://kind-worker/api', host: shop.test, contains: teapots }
          - { reaches: 'http://kind-worker/', host: shop.test, contains: Welcome }
          - not: &targetPort { objects: Ingress/shop, where: { spec.rules.*.http.paths.*.backend.service.port.number: 8080 } }
        hints:
          - when: *targetPort
            text: Port 8080 works only because ingress-nginx also accepts a Service's `targetPort`. An Ingress should name the port of the Service, which is 80.
          - when: { not: { objects: Ingress/shop, where: { spec.rules.*.http.paths: { has: { path: /, backend.service.name: shop } } } } }
            text: Now the front page is lost. Keep the path `/` for the shop, and add `/api` below it.
          - text: Copy the last seven lines, and change `path` and `name` in the copy. The two dashes have to line up.
        solution:
          - write:
              ingress.yaml: |
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata:
                  name: shop
                spec:
                  ingressClassName: nginx
                  rules:
                    - host: shop.test
                      http:
                        paths:
                          - path: /
                            pathType: Prefix
                            backend:
                              service:
                                name: shop
                                port:
                                  number: 80
                          - path: /api
                            pathType: Prefix
                            backend:
                              service:
                                name: stock
                                port:
                                  number: 80
          - kubectl apply -f ingress.yaml
      - text: Try it yourself. Your computer knows the name `shop.test`.
        example: curl shop.test/api
        until: { ran: curl api, strict: true, contains: teapots }
        solution: [sleep 3; curl shop.test/api]
    say: Both rules match `/api`. The longest path wins, whatever their order in the file.

  - name: A page for beekeepers
    choices: { requests: typed }
    request: curl -sS shop.test/apiary
    prepare:
      - users: { to: 'http://kind-worker/', host: shop.test, perSecond: 3 }
      - sleep 8
    assumes: { intro: [shop, stock, requests], say: [shop] }
    intro: The shop now sells honey too, on the page `/apiary`.
    question:
      ask: An Ingress sends the prefix `/api` to the stock app, and `/` to the shop. Who gets `/apiary`?
      answers:
        - text: The stock app
          reply: The letters match, but a prefix is compared by whole path segments, from slash to slash.
          happens: { reaches: 'http://kind-worker/apiary', host: shop.test, contains: teapots }
        - text: The shop
          right: true
          happens: { reaches: 'http://kind-worker/apiary', host: shop.test, contains: Welcome }
        - text: Nobody, so the answer is 404
          reply: The prefix `/` matches every path, so the shop gets whatever is left.
          happens: { reaches: 'http://kind-worker/apiary', host: shop.test, status: 404 }
      evidence: { text: Only the rule for `/` matches. }
    tasks:
      - text: Press "Send a request" to ask for `/apiary`, and see who answers.
        until: { ran: curl apiary, strict: true, contains: version }
        solution: [curl -sS shop.test/apiary]
    say: '`/api` matches `/api` and `/api/items`, but not `/apiary`.'

  - name: Three more letters
    choices: { requests: typed }
    prepare:
      - users: { to: 'http://kind-worker/', host: shop.test, perSecond: 3 }
      - sleep 3
    request: curl -sS www.shop.test
    assumes: { intro: [shop, requests], say: [requests] }
    intro: Some customers put `www.` in front of every address. That name leads to the same proxy.
    question:
      ask: An Ingress has rules only for the host `shop.test`. What does a request for `www.shop.test` get?
      answers:
        - text: Status 404 from the proxy
          right: true
          happens: { reaches: 'http://kind-worker/', host: www.shop.test, status: 404 }
        - text: The shop's page
          reply: A host has to match exactly. To the proxy, `www.shop.test` is another site.
          happens: { reaches: 'http://kind-worker/', host: www.shop.test, contains: Welcome }
        - text: A refused connection
          reply: The proxy accepts the connection first, and only then reads which host is wanted.
          happens: { connects: 'kind-worker:80', count: 0 }
      evidence: { text: 'No rule matches, so no app sees the request.' }
    tasks:
      - text: Press "Send a request" to ask for `www.shop.test`.
        mark: '<h1>404'
        told: [shop]
        until:
          - { output: 404 Not Found }
          - { objects: Ingress/shop }
        solution: [curl -sS www.shop.test]
    say: Each host needs a rule of its own. This lets many sites share one address.

  - name: 'Puzzle: three doors'
    edit: ingress.yaml
    touch: [url]
    prepare:
      - kubectl delete service shop stock --ignore-not-found
      - kubectl run soup --image=orrery/shop:1.1 --env='GREETING=Soup! Pay the cook'
      - kubectl expose pod soup --name=door-1 --port=80 --target-port=8080
      - kubectl expose deployment shop --name=door-2 --port=80 --target-port=8080
      - kubectl expose deployment stock --name=door-3 --port=80 --target-port=8080
      - write:
          ingress.yaml: |
            apiVersion: networking.k8s.io/v1
            kind: Ingress
            metadata:
              name: shop
            spec:
              ingressClassName: nginx
              rules:
                - host: shop.test
                  http:
                    paths:
                      - path: /
                        pathType: Prefix
                        backend:
                          service: { name: door-1, port: { number: 80 } }
                      - path: /api
                        pathType: Prefix
                        backend:
                          service: { name: door-2, port: { number: 80 } }
                      - path: /attic
                        pathType: Prefix
                        backend:
                          service: { name: door-3, port: { number: 80 } }
      - kubectl apply -f ingress.yaml
      - wait: { rules: door-1 }
      - users: { to: 'http://kind-worker/', host: shop.test, perSecond: 3 }
      - sleep 8
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [shop, stock], say: [soup, requests] }
    intro: The cook has renamed your Services, and mixed up the rules of your Ingress.
    wrongPage: Pay the cook
    cook:
      taunt: Three doors, and no names on them. Pick one!
      defeat: And I carried all those boxes for nothing.
    tasks:
      - text: Find out who is behind each door. Then give `/` back to the shop, and `/api` to the stock app.
        example: curl shop.test/api
        told: [shop]
        until:
          - { reaches: 'http://kind-worker/api', host: shop.test, contains: teapots in stock }
          - { reaches: 'http://kind-worker/', host: shop.test, contains: pod shop- }
        hints:
          - when: [{ objects: Service/shop, count: 0 }, { objects: Ingress/shop, where: { spec.rules.*.http.paths.*.backend.service.name: { oneOf: [shop, stock] } } }]
            text: No Service has that name any more. There are only the three doors.
          - when: { objects: Ingress/shop, where: { spec.rules.*.http.paths: { has: { path: /, backend.service.name: door-3 } } } }
            text: Your customers have walked into the stockroom. At least you know where that is now.
          - when: { objects: Ingress/shop, where: { spec.rules.*.http.paths: { has: { path: /api, backend.service.name: door-1 } } } }
            text: Now your phone app is ordering soup.
          - when:
              - { objects: Ingress/shop, where: { spec.rules.*.http.paths: { has: { path: /, backend.service.name: door-2 } } } }
              - { objects: Ingress/shop, where: { spec.rules.*.http.paths: { has: { path: /api, backend.service.name: door-2 } } } }
            text: The front page is yours again, but the phone app still gets no stock.
          - text: Type each path into the address bar of the picture, and see who answers.
        solution:
          - write:
              ingress.yaml: |
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata:
                  name: shop
                spec:
                  ingressClassName: nginx
                  rules:
                    - host: shop.test
                      http:
                        paths:
                          - path: /
                            pathType: Prefix
                            backend:
                              service: { name: door-2, port: { number: 80 } }
                          - path: /api
                            pathType: Prefix
                            backend:
                              service: { name: door-3, port: { number: 80 } }
          - kubectl apply -f ingress.yaml
    say: The soup is going cold. An Ingress knows only the name of a Service, so check who really answers behind it.

  - name: A newer front door
    view: idea/cluster
    objects: [used, Gateway]
    shop: false
    edit: route.yaml
    mark: Refs
    speed: 2
    prepare:
      - users: stop
      - kubectl delete ingress/shop pod/soup --ignore-not-found
      - kubectl delete -f examples/install/ingress-nginx.yaml --ignore-not-found
      - kubectl delete service door-1 door-2 door-3 shop stock --ignore-not-found
      - kubectl expose deployment shop --port=80 --target-port=8080
      - kubectl expose deployment stock --port=80 --target-port=8080
      - kubectl apply -f examples/install/gateway-api.yaml
      - sleep 20
      - apply: |
          apiVersion: gateway.networking.k8s.io/v1
          kind: Gateway
          metadata:
            name: public
          spec:
            gatewayClassName: orrery
            listeners:
              - name: http
                protocol: HTTP
                port: 80
      - sleep 20
      - printf "127.0.0.1 localhost\n%s shop.test www.shop.test\n" $(kubectl get gateway public -o jsonpath='{.status.addresses[0].value}') > /etc/hosts
      - users: { to: Gateway/default/public, host: shop.test, perSecond: 3 }
      - sleep 6
    prepareReason: A Gateway takes over from the Ingress, and your Services have their names back.
    assumes: { intro: [stock] }
    intro: The Gateway API is the successor of Ingress, and splits it in two. A Gateway is the door, and an HTTPRoute holds the rules.
    tasks:
      - text: The Gateway `public` has no rules yet. In this route, `parentRefs` names the Gateway, and `backendRefs` names a Service. Apply it.
        told: [public, HTTPRoute]
        until:
          - { objects: HTTPRoute/shop }
          - { reaches: Gateway/default/public, host: shop.test, contains: pod shop- }
          - { load: failing, count: 0 }
        solution: [kubectl apply -f route.yaml]
      - text: Check that your phone app still gets its stock.
        example: curl shop.test/api
        until: { ran: curl api, strict: true, contains: teapots }
        solution: [curl shop.test/api]
    say: The same rules work at the new door. You will meet Ingress in many clusters, but prefer the Gateway API for a new project.

  - name: A share for the cook
    objects: [Deployment/shop, Pod/soup, Service/shop, Service/soup, HTTPRoute]
    edit: route.yaml
    mark: weight
    speed: 2
    prepare:
      - kubectl get pod soup || kubectl run soup --image=orrery/shop:1.1 --env='GREETING=Soup! Pay the cook'
      - kubectl get service soup || kubectl expose pod soup --port=80 --target-port=8080
      - wait: { rules: soup }
      - write:
          route.yaml: |
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata:
              name: shop
            spec:
              parentRefs:
                - name: public
              hostnames: [shop.test]
              rules:
                - backendRefs:
                    - name: shop
                      port: 80
                      weight: 90
                    - name: soup
                      port: 80
                      weight: 10
                - matches:
                    - path:
                        value: /api
                  backendRefs:
                    - name: stock
                      port: 80
      - kubectl apply -f route.yaml
      - sleep 6
    prepareReason: Your route now has a second backend, for the cook's soup.
    assumes: { intro: [shop, soup, requests], say: [requests] }
    intro: The cook begs for one customer in ten. An HTTPRoute can grant that, because it divides requests by weight.
    wrongPage: Pay the cook
    tasks:
      - text: Be generous, and give him half of your customers. Set both weights to 50, and apply the file.
        told: [shop, '50']
        until: { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.soup.weight: 50, spec.rules.0.backendRefs.shop.weight: 50 } }
        solution:
          - write:
              route.yaml: |
                apiVersion: gateway.networking.k8s.io/v1
                kind: HTTPRoute
                metadata:
                  name: shop
                spec:
                  parentRefs:
                    - name: public
                  hostnames: [shop.test]
                  rules:
                    - backendRefs:
                        - name: shop
                          port: 80
                          weight: 50
                        - name: soup
                          port: 80
                          weight: 50
                    - matches:
                        - path:
                            value: /api
                      backendRefs:
                        - name: stock
                          port: 80
          - kubectl apply -f route.yaml
      - text: Nobody wants soup. Delete his pod, and see whether his half comes back to you.
        example: kubectl delete pod soup
        afterPrevious: true
        told: all
        until: { pods: soup, count: 0 }
        solution: [kubectl delete pod soup]
      - text: His customers now get an error. Get every one of them back to the shop.
        afterPrevious: true
        told: [shop]
        until:
          - any:
              - { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.soup.weight: 0 } }
              - { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.*.name: soup }, count: 0 }
          - { reaches: Gateway/default/public, host: shop.test, contains: Welcome }
          - { load: failing, count: 0 }
        hints:
          - text: A backend gets requests as long as its `weight` is above 0.
        solution:
          - write:
              route.yaml: |
                apiVersion: gateway.networking.k8s.io/v1
                kind: HTTPRoute
                metadata:
                  name: shop
                spec:
                  parentRefs:
                    - name: public
                  hostnames: [shop.test]
                  rules:
                    - backendRefs:
                        - name: shop
                          port: 80
                          weight: 100
                        - name: soup
                          port: 80
                          weight: 0
                    - matches:
                        - path:
                            value: /api
                      backendRefs:
                        - name: stock
                          port: 80
          - kubectl apply -f route.yaml
    say: A Gateway follows the weights even to a Service without pods. Move the customers first, and remove the app afterwards.
