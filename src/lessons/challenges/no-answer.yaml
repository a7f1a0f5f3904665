lesson: 1
title: The shop does not answer
description: All pods are running, and every request is refused.
stops:
  - name: The shop does not answer
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl set selector service shop app=shpo
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: All three pods are running, yet every customer is turned away. Begin with `kubectl get pods,services`.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      hints:
        - text: Run `kubectl describe service shop`. Which pods does it select?
          mark: 'Selector:'
        - text: A Service sends requests to the pods whose labels match its selector, letter for letter. Compare with `kubectl get pods --show-labels`.
        - text: Put the pods’ label into the Service’s selector.
      solution:
        - kubectl set selector service shop app=shop
    say: The selector matched no pod. When a Service has no endpoints, compare its selector with the labels first.
