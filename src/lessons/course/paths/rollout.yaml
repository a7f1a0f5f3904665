lesson: 2
revision: 3
title: A rollout without a lost request
description: A rolling update replaces three pods one by one. See what users notice of it, tune it, and then roll out a bad version.
minutes: 6
parts: [controller-manager, kubelet, services, kube-proxy]
learned:
  - Roll out a version without losing a request.
  - Say what a rollback brings back, and what it does not.
cluster: { version: '1.36', knownImagesOnly: true }
files:
  app.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web }
    spec:
      replicas: 3
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              envFrom: [{ configMapRef: { name: settings } }]
              readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 }
stops:
  - name: One by one
    prepare:
      - kubectl create configmap settings --from-literal=COLOUR=blue
      - apply: app.yaml
      - kubectl expose deployment web --port=80 --type=NodePort
      - wait: { rules: web, count: 3 }
      - break: { kind: link-latency, target: kube-proxy@kind-worker2, to: apiserver, ms: 2000 }
      - users: { to: Service/default/web, perSecond: 10 }
      - wait: { requests: answered, count: 40.. }
    view: idea/rollout/Deployment/default/web
    intro: This rolling update stops an old pod only when a new one is ready. As in a busy cluster, changes take two seconds to reach kube-proxy here.
    question:
      ask: During this rolling update, three pods are ready at all times. Can requests be lost?
      answers:
        - text: No, a pod leaves the endpoints before it stops
          misconception: endpoint-first
          reply: Both begin at the same moment, and neither waits for the other.
          happens: { requests: unanswered, count: 0 }
        - text: Yes, a few whenever an old pod stops
          right: true
          happens: { requests: unanswered }
        - text: Yes, all of them until the update is over
          reply: Old and new pods serve side by side during the update.
          happens: { requests: answered, count: 0 }
      evidence:
        text: Requests still came to this old pod after it had stopped.
        view: idea/shutdown/Deployment/default/web
    typed: true
    do:
      - kubectl set image deployment/web nginx=nginx:1.28
    until: [{ pods: app=web, are: old, count: 0 }, { pods: app=web, are: leaving, count: 0 }]
    say: The kubelet stops the pod before kube-proxy hears of it. For a moment the rules lead to a pod that no longer listens.

  - name: Stay a little longer
    prepare:
      - users: stop
    intro: A preStop hook lets a pod keep serving for a while after it is deleted. Find out how long it has to pause so that a rollout loses no request.
    control:
      label: Pause before stopping
      slider: { from: 0, to: 5, unit: s }
      do:
        - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","lifecycle":{"preStop":{"sleep":{"seconds":$value}}}}]}}}}'
        - sleep 30
        - users: { name: visitors, to: Service/default/web, perSecond: 10 }
        - kubectl rollout restart deployment web
      seconds: 20
      figures: [requests]
    say: The pause has to last until the slowest node has updated its rules. Until then, the old pod simply keeps answering.

  - name: Not one lost
    view: idea/shutdown/Deployment/default/web
    prepare:
      # The picture leaves out a pod that had no requests before its deletion, once that is half a minute ago.
      - sleep 11
      - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
      - sleep 50
      - users: { to: Service/default/web, perSecond: 10 }
      - wait: { requests: answered, count: 40.. }
    intro: The pods now pause for five seconds.
    button: Roll out the next version
    do:
      - kubectl set image deployment/web nginx=nginx:1.29
    until: [{ pods: app=web, are: old, count: 0 }, { pods: app=web, are: leaving, count: 0 }, { requests: unanswered, count: 0 }]
    say: Every request was answered. The readiness probe protects requests when a pod starts, and the pause protects them when it stops.

  - name: A bad version
    view: idea/rollout/Deployment/default/web
    prepare:
      - heal: all
      - kubectl patch deployment web -p '{"spec":{"progressDeadlineSeconds":30}}'
    intro: The next release sets the colour in a ConfigMap to green, and names an image that does not exist. Its deadline is 30 seconds.
    question:
      ask: A rollout misses its deadline. What does Kubernetes do?
      answers:
        - text: It goes back to the old version
          misconception: rolls-back
          reply: A Deployment never rolls back by itself.
          happens: { pods: app=web, are: unready, count: 0 }
        - text: It stops the old pods anyway
          reply: The deadline only changes the Deployment’s status.
          happens: { pods: app=web, are: ready, count: 0 }
        - text: It reports that, and keeps trying
          right: true
          happens: [{ pods: app=web, are: unready }, { requests: unanswered, count: 0 }]
      evidence:
        text: The three old pods still serve, and the new one cannot pull its image.
    do:
      - kubectl patch configmap settings -p '{"data":{"COLOUR":"green"}}'
      - kubectl set image deployment/web nginx=nginx:99
    until: { objects: Deployment/web, where: { status.conditions.Progressing.reason: ProgressDeadlineExceeded } }
    say: The new pod never gets ready, so no old one is stopped, and users notice nothing. Going back is your decision.

  - name: Undo
    question:
      ask: A release changed the image and a ConfigMap. What does kubectl rollout undo bring back?
      answers:
        - text: The image, but not the ConfigMap
          right: true
          happens: { objects: ConfigMap/settings, where: { data.COLOUR: green } }
        - text: Both of them
          misconception: undo-restores-config
          reply: The ConfigMap is a separate object, and has no history.
          happens: { objects: ConfigMap/settings, where: { data.COLOUR: blue } }
        - text: The ConfigMap, but not the image
          reply: It is the other way round. The image is part of the pod template.
          happens: [{ objects: ConfigMap/settings, where: { data.COLOUR: blue } }, { pods: app=web, are: unready }]
      evidence:
        text: The bad pod is gone, but the marked line shows that the ConfigMap is still green.
        mark: green
    intro: Roll the release back.
    typed: true
    do:
      - kubectl rollout undo deployment web
      - kubectl get configmap settings -o custom-columns=COLOUR:data.COLOUR
    until: { pods: app=web, are: unready, count: 0 }
    say: A Deployment remembers its old pod templates, and nothing else. Settings and data stay as the release left them.
