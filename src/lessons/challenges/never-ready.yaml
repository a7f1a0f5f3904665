lesson: 1
title: Running, but never ready
description: The containers run, and the Service will not use them.
stops:
  - name: Running, but never ready
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl patch deployment shop -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{"path":"/healthz","port":80},"periodSeconds":3}}]}}}}'
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: The shop got a health check, to make it more reliable. Keep the check, and get the customers back.
    goal:
      text: All answered for 10 s, with a probe
      seconds: 10
      also: { pods: app=shop, are: ready, where: { spec.containers.0.readinessProbe: '*' } }
      unmet: Requests are answered, but the readiness probe is gone. Bring it back, or start again.
      hints:
        - text: Run `kubectl describe pods`, and read the events at the end.
          mark: 'Readiness probe failed'
        - text: A pod gets requests only while its readiness probe passes. This server has a page at `/`, and no other.
        - text: Point the probe at a page that exists, with `kubectl edit deployment shop` or in one line.
      solution:
        - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{"path":"/"}}}]}}}}'
    say: The app was fine, and the probe was wrong. Kubernetes believes the probe.
