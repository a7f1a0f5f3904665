lesson: 1
title: Ready, but refusing connections
description: The Service has three endpoints, and none of them answers.
stops:
  - name: Ready, but refusing connections
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: The pods are ready, and the Service lists all three. Still every connection is refused.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      hints:
        - text: Run `kubectl describe service shop`. To which port does it send requests?
          mark: 'TargetPort:'
        - text: A Service’s targetPort has to be the port on which the container listens. See `kubectl describe deployment shop`.
        - text: Set targetPort to 80, with `kubectl edit service shop` or in one line.
      solution:
        - kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    say: Requests reached the pods at port 8080, where nobody listens. Nothing checks a targetPort for you.
