lesson: 1
revision: 3
title: Ingress and Gateway
tagline: How do users get in?
description: Customers on the internet cannot reach your shop. You open one front door, and send each URL to the right app.
minutes: 9
parts: [services, cloud]
explainedIn: [request, cloud-controller]
cluster: { workers: 2 }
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
        - matches:
            - path:
                value: /
          backendRefs:
            - name: door-1
              port: 80
        - matches:
            - path:
                value: /api
          backendRefs:
            - name: door-2
              port: 80
        - matches:
            - path:
                value: /attic
          backendRefs:
            - name: door-3
              port: 80
stops:
  - name: Nobody is at the door
    view: idea/routes
    shop: true
    touch: [install]
    speed: 5
    prepare:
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
      - apply: ingress.yaml
      - wait: [{ rules: shop, count: 2 }, { rules: stock }]
      - users: { to: 'http://kind-control-plane/', host: shop.test, perSecond: 1.5 }
      - wait: { requests: unanswered, count: 4.. }
    intro: Customers type `shop.test`, and get nothing. You have a rule that sends them to the shop, called an Ingress. But a rule needs a proxy that follows it.
    docker: It is like nginx or Traefik in front of your Compose services.
    tasks:
      - text: Add the missing proxy, an Ingress controller. Press "Install a controller" in the picture.
        until: { requests: answered, count: 2.. }
        hints:
          - when: { objects: IngressClass }
            text: The controller is on its way. It is a pod too, so it has to start first.
        solution: [kubectl apply -f examples/install/ingress-nginx.yaml]
    say: Your first customers from outside are in. Kubernetes comes without a controller, and one is enough for all your apps.

  - name: Two apps at one address
    edit: ingress.yaml
    mark: 'path: /'
    prepare:
      - users: { to: 'http://kind-control-plane/api', host: shop.test, perSecond: 1.5 }
      - sleep 3
    intro: Your phone app asks `shop.test/api` for the stock, but gets the shop's front page.
    tasks:
      - text: Send `/api` to the Service `stock`, and keep the front page for the shop. The rule in the file is your model.
        until:
          - { objects: Ingress/shop, where: { spec.rules.*.http.paths: { has: { path: /api, pathType: Prefix, backend.service.name: stock } } } }
          - { reaches: 'http://kind-control-plane/api', host: shop.test, contains: teapots }
          - { reaches: 'http://kind-control-plane/', host: shop.test, contains: Welcome }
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
    say: Both rules match `/api`. The longest path wins, whatever their order in the file.

  - name: A page for beekeepers
    shop: false
    request: |-
      curl -sS -H 'Host: shop.test' kind-control-plane/apiary
    prepare:
      - sleep 3
      - users: stop
    intro: The shop now sells honey too, on the page `/apiary`.
    question:
      ask: An Ingress sends the prefix `/api` to the stock app, and `/` to the shop. Who gets `/apiary`?
      answers:
        - text: The stock app
          reply: The letters match, but a prefix is compared in whole parts, from slash to slash.
          happens: { reaches: 'http://kind-control-plane/apiary', host: shop.test, contains: teapots }
        - text: The shop
          right: true
          happens: { reaches: 'http://kind-control-plane/apiary', host: shop.test, contains: Welcome }
        - text: Nobody, so the answer is 404
          reply: The prefix `/` matches every path, so the shop gets whatever is left.
          happens: { reaches: 'http://kind-control-plane/apiary', host: shop.test, status: 404 }
      evidence: { text: Only the rule for `/` matches. }
    tasks:
      - text: Press "Send a request" to ask for `/apiary`, and see which way it takes.
        until: { ran: curl kind-control-plane/apiary, strict: true, contains: version }
        solution:
          - |-
            curl -sS -H 'Host: shop.test' kind-control-plane/apiary
    say: '`/api` matches `/api` and `/api/items`, but not `/apiary`.'

  - name: Three more letters
    request: |-
      curl -sS -H 'Host: www.shop.test' kind-control-plane
    prepare:
      - users: { to: 'http://kind-control-plane/', host: shop.test, perSecond: 1.5 }
      - sleep 3
    intro: Some customers put `www.` in front of every address. That name leads to the same proxy.
    question:
      ask: An Ingress has rules only for the host `shop.test`. What does a request for `www.shop.test` get?
      answers:
        - text: Status 404 from the proxy
          right: true
          happens: { reaches: 'http://kind-control-plane/', host: www.shop.test, status: 404 }
        - text: The shop's page
          reply: A host has to match exactly. To the proxy, `www.shop.test` is another site.
          happens: { reaches: 'http://kind-control-plane/', host: www.shop.test, contains: Welcome }
        - text: A refused connection
          reply: The proxy accepts the connection first, and only then reads which host is wanted.
          happens: { connects: 'kind-control-plane:80', count: 0 }
      evidence: { text: 'No rule matches, so no app sees the request.' }
    tasks:
      - text: Press "Send a request" to ask for `www.shop.test`.
        mark: '<h1>404'
        until: { output: 404 Not Found }
        solution:
          - |-
            curl -sS -H 'Host: www.shop.test' kind-control-plane
    say: Each host needs a rule of its own. That is how many sites share one address.

  - name: 'Puzzle: three doors'
    view: idea/routes/HTTPRoute/default/shop
    shop: true
    edit: route.yaml
    touch: [url]
    prepare:
      - kubectl delete ingress shop --ignore-not-found
      - kubectl delete service shop stock --ignore-not-found
      - kubectl run soup --image=orrery/shop:1.1 --env='GREETING=Soup! Pay the cook'
      - kubectl expose pod soup --name=door-1 --port=80 --target-port=8080
      - kubectl expose deployment shop --name=door-2 --port=80 --target-port=8080
      - kubectl expose deployment stock --name=door-3 --port=80 --target-port=8080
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
      - apply: route.yaml
      - sleep 20
      - users: { to: Gateway/default/public, host: shop.test, perSecond: 1.5 }
      - sleep 6
    intro: A Gateway and its HTTPRoute have replaced your Ingress. During the move, the cook renamed your Services.
    wrongPage: Pay the cook
    cook:
      taunt: Three doors, and no names on them. Pick one!
      defeat: And I carried all those boxes for nothing.
    tasks:
      - text: Find out who is behind each door. Then give `/` back to the shop, and `/api` to the stock app.
        until:
          - { reaches: Gateway/default/public/api, host: shop.test, contains: teapots }
          - { reaches: Gateway/default/public, host: shop.test, contains: Welcome }
        hints:
          - when: { objects: HTTPRoute/shop, where: { spec.rules.*.backendRefs.*.port: 8080 } }
            text: A backend's `port` is that of the Service, which is 80.
          - when: { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs: { length: 2 } } }
            text: Two backends in one rule share its requests. `/api` needs a rule of its own.
          - when: { objects: HTTPRoute/shop, where: { spec.rules.*.backendRefs.*.name: { oneOf: [shop, stock] } } }
            text: No Service has that name any more. There are only the three doors.
          - when: { objects: HTTPRoute/shop, where: { spec.rules: { has: { matches.0.path.value: /, backendRefs.0.name: door-3 } } } }
            text: Your customers have walked into the stockroom. At least you know where that is now.
          - when: { objects: HTTPRoute/shop, where: { spec.rules: { has: { matches.0.path.value: /api, backendRefs.0.name: door-1 } } } }
            text: Now your phone app is ordering soup.
          - when:
              - { objects: HTTPRoute/shop, where: { spec.rules: { has: { matches.0.path.value: /, backendRefs.0.name: door-2 } } } }
              - { objects: HTTPRoute/shop, where: { spec.rules: { has: { matches.0.path.value: /api, backendRefs.0.name: door-2 } } } }
            text: The front page is yours again, but the phone app still gets no stock.
          - text: Type each path into the address bar of the picture, and see who answers.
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
                    - matches:
                        - path:
                            value: /
                      backendRefs:
                        - name: door-2
                          port: 80
                    - matches:
                        - path:
                            value: /api
                      backendRefs:
                        - name: door-3
                          port: 80
          - kubectl apply -f route.yaml
    say: The soup is going cold. You will meet Ingress in many clusters, but prefer the Gateway API for a new project.

  - name: A share for the cook
    edit: route.yaml
    mark: weight
    touch: ['weights/*']
    speed: 2
    prepare:
      - kubectl delete service shop soup --ignore-not-found
      - kubectl get pod soup || kubectl run soup --image=orrery/shop:1.1 --env='GREETING=Soup! Pay the cook'
      - kubectl expose pod soup --port=80 --target-port=8080
      - kubectl expose deployment shop --port=80 --target-port=8080
      - wait: [{ rules: shop }, { rules: soup }]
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
      - kubectl apply -f route.yaml
      - sleep 6
    intro: The cook begs for one customer in ten. An HTTPRoute can grant that, because it divides requests by weight.
    wrongPage: Pay the cook
    tasks:
      - text: Be generous. Give him half of your customers with the switch in the picture.
        until: { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.soup.weight: 50 } }
        solution:
          - |-
            kubectl patch httproute shop --type=json -p '[{"op":"add","path":"/spec/rules/0/backendRefs/0/weight","value":50},{"op":"add","path":"/spec/rules/0/backendRefs/1/weight","value":50}]'
      - text: Nobody wants soup. Delete his pod, and see whether his half comes back to you.
        example: kubectl delete pod soup
        afterPrevious: true
        until: { pods: soup, count: 0 }
        solution: [kubectl delete pod soup]
      - text: His customers now get an error. Get every one of them back to the shop.
        afterPrevious: true
        until:
          - any:
              - { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.soup.weight: 0 } }
              - { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.*.name: soup }, count: 0 }
          - { reaches: Gateway/default/public, host: shop.test, contains: Welcome }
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
          - kubectl apply -f route.yaml
    say: A Gateway follows the weights even to a Service without pods. Move the customers first, and remove the app afterwards.
