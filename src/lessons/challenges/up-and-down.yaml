lesson: 1
title: Up, down, up, down
description: The containers start, and are gone a moment later.
stops:
  - name: Up, down, up, down
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl patch deployment shop -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","command":["sh","-c","if [ -z \"$DATABASE\" ]; then echo DATABASE is not set, try db.example.com; exit 1; fi; exec nginx -g \"daemon off;\""]}]}}}}'
      - wait: { requests: unanswered, count: 40.. }
      - wait: { restarts: app=shop, count: 6.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: The restart counters climb. Kubernetes does not know why, but the app may have said something.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      hints:
        - text: Run `kubectl logs deployment/shop`.
          mark: 'DATABASE'
        - text: CrashLoopBackOff only says that the program keeps exiting. The reason is in its log, and the fix belongs in the Deployment.
        - text: Give the app what it asks for.
      solution:
        - kubectl set env deployment/shop DATABASE=db.example.com
    say: The app exited because a setting was missing. Events show what Kubernetes did; logs show what the app did.
