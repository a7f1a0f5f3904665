lesson: 1
title: Ingress and Gateway
tagline: How do users get in?
description: You open the shop to the outside, first with an Ingress and then with the Gateway API.
minutes: 9
parts: [services, cloud]
explainedIn: [request, cloud-controller]
cluster: { workers: 2 }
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
  gateway.yaml: |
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
  route.yaml: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      name: shop
    spec:
      parentRefs:
        - name: public
      hostnames:
        - shop.test
stops:
  - name: Rules for HTTP
    view: apps
    objects: [Deployment/shop, Deployment/stock, Service/shop, Service/stock, Ingress, Gateway, HTTPRoute]
    intro: So far only pods could call the shop. An Ingress holds rules that send outside requests to Services, by host name and path.
    prepare:
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: shop-config
          data:
            GREETING: Hello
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
          ---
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
                    envFrom:
                      - configMapRef:
                          name: shop-config
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      periodSeconds: 5
                    resources:
                      requests:
                        cpu: 100m
                        memory: 64Mi
                      limits:
                        memory: 128Mi
    question:
      ask: We apply an Ingress in a new cluster, and call one of its nodes. What happens?
      answers:
        - text: The app answers
          misconception: Kubernetes has a built-in proxy for Ingress rules.
          happens: { output: (version }
        - text: The Ingress is stored, but nothing answers
          right: true
          happens: [{ objects: Ingress/shop }, { output: 'curl: (7)' }]
        - text: The Ingress is rejected, because its class is unknown
          misconception: The API server checks that a controller exists.
          happens: { objects: Ingress/shop, count: 0 }
      evidence: { text: 'The Ingress has no address, and the connection is refused.', mark: 'curl: (7)', look: [Ingress/default/shop] }
    do:
      - kubectl apply -f ingress.yaml
      - |-
        sleep 10; curl -sS -H 'Host: shop.test' kind-control-plane
    until: { objects: Ingress/shop }
    say: An Ingress is only a set of rules. A controller, which you install, runs the proxy that follows them.

  - name: Install a controller
    edit: ingress.yaml
    request: |-
      curl -sS -H 'Host: shop.test' kind-control-plane
    intro: 'This controller listens on port 80 of the node `kind-control-plane`. In a cloud it would have a Service of `type: LoadBalancer` with a public address.'
    tasks:
      - text: Apply `examples/install/ingress-nginx.yaml`, and send requests until the shop answers.
        until: { output: (version }
        solution:
          - kubectl apply -f examples/install/ingress-nginx.yaml
          - |-
            sleep 30; curl -sS -H 'Host: shop.test' kind-control-plane
      - text: Add a second path, `/api`, that leads to the Service `stock`.
        until:
          - { objects: Ingress/shop, where: { spec.rules.*.http.paths: { has: { path: /api, backend.service.name: stock } } } }
          - { reaches: 'http://kind-control-plane/api', host: shop.test, contains: teapots }
        hints:
          - when: { objects: Ingress/shop, where: { spec.rules.*.http.paths: { has: { backend.service.port.number: 8080 } } } }
            text: 'A backend''s `port` is that of the Service, which is 80.'
          - text: Copy the entry of `paths`, and change its `path` and the Service's `name`.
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
    say: One address now serves two apps. The longest matching path wins, whatever the order.

  - name: Another name
    intro: 'The rule has `host: shop.test`.'
    prepare:
      - kubectl apply -f examples/install/ingress-nginx.yaml
      - apply: |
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
      - sleep 30
    question:
      ask: An Ingress has one rule, for the host `shop.test`. A request arrives for another host. What does it get?
      answers:
        - text: Status 404 from the controller
          right: true
          happens: { output: 404 Not Found }
        - text: The answer of the only app there is
          misconception: The first rule is the default.
          happens: { output: (version }
        - text: A refused connection
          misconception: The controller listens separately for each host.
          happens: { output: 'curl: (7)' }
      evidence: { text: 'The only rule is for `shop.test`.', mark: '<h1>404', look: [Ingress/default/shop] }
    do:
      - |-
        curl -sS -H 'Host: other.test' kind-control-plane
    until: { objects: Ingress/shop }
    say: The proxy reads the Host header of each request. That is how many sites share one address.

  - name: The Gateway API
    edit: [route.yaml, gateway.yaml]
    request: |-
      curl -sS -H 'Host: shop.test' $(kubectl get gateway public -o jsonpath='{.status.addresses[0].value}')
    prepare:
      - kubectl delete ingress shop --ignore-not-found
      - kubectl apply -f examples/install/gateway-api.yaml
      - sleep 20
    intro: 'The Gateway API is the successor of Ingress, and its controller is now installed. It splits the work: a Gateway opens a port, and each app attaches an HTTPRoute to it.'
    tasks:
      - text: Apply `gateway.yaml`.
        until: { objects: Gateway/public }
        solution: [kubectl apply -f gateway.yaml]
      - text: Give the route a list `rules`. Its entry has a list `backendRefs`, with the `name` and the `port` of the Service `shop`.
        until: [{ objects: HTTPRoute/shop }, { reaches: Gateway/default/public, host: shop.test, contains: version }]
        hints:
          - when: { objects: HTTPRoute/shop, where: { spec.rules.0.backendRefs.0.port: { exists: true, not: 80 } } }
            text: A backend's `port` is that of the Service, which is 80.
          - text: '`rules` is a list, and so is `backendRefs` inside its entry. Ctrl-Space knows these fields too.'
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
                  hostnames:
                    - shop.test
                  rules:
                    - backendRefs:
                        - name: shop
                          port: 80
          - kubectl apply -f route.yaml
    say: A route can also match headers, and split requests between Services by weight. For a new project, prefer it to Ingress.
