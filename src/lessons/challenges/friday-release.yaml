lesson: 1
title: The Friday release
description: A new version went out, and nothing came up.
stops:
  - name: The Friday release
    prepare:
      - kubectl create deployment shop --image=nginx:1.27 --port=80 --replicas=3
      - kubectl create service nodeport shop --tcp=80:80 --node-port=30080
      - wait: { rules: shop, count: 3 }
      - users: { to: Service/default/shop, perSecond: 5 }
      - wait: { requests: answered, count: 50.. }
      - kubectl patch deployment shop -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - kubectl set image deployment/shop nginx=nginx:1.72
      - wait: { requests: unanswered, count: 40.. }
    show: [kubectl, apiserver, workers, services, users]
    intro: A colleague released a new version and went home. The shop has been down ever since.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      hints:
        - text: Run `kubectl describe pods`, and read the events at the end.
          mark: 'Failed to pull'
        - text: 'A node can only start an image that the registry has. A Deployment remembers its earlier versions: `kubectl rollout history deployment shop`.'
        - text: Go back to the version that worked.
      solution:
        - kubectl rollout undo deployment shop
    say: The tag 1.72 does not exist. The strategy Recreate stopped the old pods first; a rolling update would have kept them.
