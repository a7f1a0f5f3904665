lesson: 2
revision: 3
title: The Friday release
description: A new version went out, and nothing came up.
topic: workloads
difficulty: easy
domains: [ckad/deployment, cka/workloads]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  nodePort: 30080..32000
  release:
    - { program: nginx, good: '1.27', bad: '1.72', pages: /usr/share/nginx/html }
    - { program: nginx, good: '1.26', bad: '1.62', pages: /usr/share/nginx/html }
    - { program: nginx, good: '1.28', bad: '1.82', pages: /usr/share/nginx/html }
    - { program: httpd, good: '2.4', bad: '42.4', pages: /usr/local/apache2/htdocs }
stops:
  - name: The Friday release
    prepare:
      - kubectl create configmap home-page --from-literal=index.html='Welcome to $app.example'
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: $app, labels: { app: $app } }
          spec:
            replicas: 3
            selector: { matchLabels: { app: $app } }
            template:
              metadata: { labels: { app: $app } }
              spec:
                containers:
                  - name: $program
                    image: $program:$good
                    ports: [{ containerPort: 80 }]
                    volumeMounts: [{ name: page, mountPath: $pages }]
                volumes: [{ name: page, configMap: { name: home-page } }]
      - kubectl create service nodeport $app --tcp=80:80 --node-port=$nodePort
      - wait: { rules: $app, count: 3 }
      - users: { to: Service/default/$app, perSecond: 5 }
      - wait: { requests: answered, count: 25.. }
      - kubectl patch deployment $app -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - kubectl set image deployment/$app $program=$program:$bad
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users, services]
    assumes: { say: [$bad] }
    intro: A colleague released a new version of `$app` and went home. It has been down ever since.
    goal:
      text: All requests answered for 10 s
      seconds: 10
      lasts: true
      also:
        - objects: Deployment/$app
          where:
            spec.replicas: { atLeast: 3 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: $program }
            spec.template.spec.volumes.*.configMap.name: home-page
            spec.template.spec.containers.0.volumeMounts: '*'
      unmet: Requests are answered, but the Deployment `$app` has to serve its page as it did before.
      hints:
        - text: Run `kubectl describe pods --show-events`, and read the events at the end.
          mark: 'Failed to pull'
        - text: 'A node can only start an image that the registry has. A Deployment remembers its earlier versions: `kubectl rollout history deployment $app`.'
        - text: Go back to the version that worked.
      solution:
        - kubectl rollout undo deployment $app
      cause:
        view: idea/pod/Deployment/default/$app
        look: [failure/cause]
        commands:
          - { run: kubectl get pods, mark: Image, text: The status says that the image cannot be pulled. }
          - { run: kubectl get replicasets -o wide, mark: '$program:$bad', text: The new ReplicaSet has another tag than the old one. }
      wrongFixes:
        - text: Deleting the pods brings new ones with the same image.
          do: [kubectl delete pods --all]
        - text: A new image in one pod lasts only as long as that pod. Its replacement comes from the Deployment.
          do: ['kubectl set image $(kubectl get pods -o name | head -1) $program=$program:$good']
        - text: More replicas only mean more pods that cannot pull the image.
          do: [kubectl scale deployment $app --replicas=5]
    say: The tag $bad does not exist. The strategy Recreate stopped the old pods first; a rolling update would have kept them.
