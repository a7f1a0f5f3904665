lesson: 1
title: It fails now and then
description: Three requests in four are answered.
stops:
  - name: It fails now and then
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl run cache --image=redis:7.4 --labels=app=shop
      - wait: { requests: unanswered, count: 15.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: Customers say that reloading helps. Every pod is healthy, and the new cache has to keep running.
    goal:
      text: All answered for 10 s, cache running
      seconds: 10
      also: { pods: cache, are: ready }
      unmet: Requests are answered, but the pod cache is not running. Bring it back, or start again.
      hints:
        - text: Run `kubectl get pods --show-labels`.
          mark: 'cache'
        - text: A Service takes every ready pod with its label, whatever runs in it.
        - text: Give the cache a label of its own.
      solution:
        - kubectl label pod cache app=cache --overwrite
    say: The cache had the shop’s label, so it got a quarter of the requests. When a fixed share fails, look for one endpoint that does not belong.
