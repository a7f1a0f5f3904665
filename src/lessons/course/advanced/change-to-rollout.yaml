lesson: 2
title: From a change to a rollout
tagline: How does a change in my code reach my users?
description: You change one word in your app, find out why a rebuilt tag is not a release, roll out a new tag, and take it back.
minutes: 8
parts: [controller-manager, containerd]
explainedIn: [rollout, containerd]
learned:
  - Take a change from your editor to the running pods.
  - Explain why every build needs a tag of its own.
  - Undo a release without building anything.
commands:
  - { run: 'kubectl set image deployment/hello app=hello:2', text: Roll out another image }
  - { run: kubectl rollout undo deployment hello, text: Go back to the previous version }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  server.js: &first |
    const http = require('http');
    const os = require('os');

    const server = http.createServer((req, res) => {
      res.end(`Hello from ${os.hostname()}\n`);
    });

    server.listen(8080);
    process.on('SIGTERM', () => server.close());
  Dockerfile: &recipe |
    FROM node:22-alpine
    WORKDIR /app
    COPY server.js .
    CMD ["node", "server.js"]
stops:
  - name: Change a word
    view: idea/cluster
    show: [workers, users, versions]
    objects: [used]
    edit: [server.js, Dockerfile]
    prepare:
      - write: { server.js: *first, Dockerfile: *recipe }
      # A later stop needs the first version again.
      - mkdir -p /tmp/first && cp server.js Dockerfile /tmp/first
      - &ship docker build -t hello:1 /tmp/first && kind load docker-image hello:1
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: hello
          spec:
            replicas: 3
            minReadySeconds: 6
            selector:
              matchLabels:
                app: hello
            template:
              metadata:
                labels:
                  app: hello
              spec:
                containers:
                  - name: app
                    image: hello:1
                    readinessProbe:
                      tcpSocket:
                        port: 8080
                      periodSeconds: 2
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 2
      - kubectl create service nodeport hello --tcp=80:8080 --node-port=30080
      - wait: { rules: hello, count: 3 }
      - users: { to: Service/default/hello, via: '*', perSecond: 4 }
      - wait: { requests: answered, count: 8.. }
    assumes: { intro: [hello, 3, '1'], say: [requests] }
    intro: Three pods run your own app from the image `hello:1`. Your customers would like a warmer greeting.
    tasks:
      - text: Change `Hello` to `Welcome`.
        mark: res.end
        told: all
        until:
          - { file: server.js, contains: [createServer, Welcome] }
          - { not: { file: server.js, contains: Hello } }
        solution:
          - write:
              server.js: |
                const http = require('http');
                const os = require('os');

                const server = http.createServer((req, res) => {
                  res.end(`Welcome from ${os.hostname()}\n`);
                });

                server.listen(8080);
                process.on('SIGTERM', () => server.close());
    say: Your customers still read `Hello`. The pods run the copy of your file that is in the image, so you need to build again.

  - name: The same tag again
    edit: [server.js, Dockerfile]
    assumes: { intro: [hello, '1'], say: [hello, requests] }
    intro: The Deployment asks for `hello:1`. It is tempting to give the new image that name too.
    question:
      ask: You rebuild an image under the same tag, and load it into the nodes. What happens to the running pods?
      answers:
        - text: They are replaced one by one
          reply: A rollout begins when the pod template changes. It has only the name of the image, and that is the same.
          happens: { pods: app=hello, are: new }
        - text: Their containers restart with the new code
          reply: Nothing watches a tag. A container keeps the image that it was started from.
          happens: { restarts: app=hello }
        - text: Nothing, they keep running the old code
          right: true
          happens: [{ pods: app=hello, are: old, count: 3 }, { reaches: Service/default/hello, contains: Hello }]
      evidence: { text: 'The pods are the same, and the page still says `Hello`.' }
    tasks:
      - text: Build `hello:1` again, and let kind load it into the nodes.
        example: |
          docker build -t hello:1 .
          kind load docker-image hello:1
        told: [hello]
        until:
          - &loaded { ran: kind load }
          - &overwritten { succeeds: 'kubectl run trial --image=hello:1 && sleep 5 && kubectl exec trial -- wget -qO- 127.0.0.1:8080', contains: Welcome }
        hints:
          - when: [*loaded, { not: *overwritten }]
            text: &stale The image on the nodes does not answer `Welcome`. Check `server.js`, then build, and then load.
        solution: ['docker build -t hello:1 .', 'kind load docker-image hello:1']
      - text: Open the page.
        example: open http://localhost:30080
        afterPrevious: true
        told: all
        until: { any: [{ ran: open }, { output: from hello- }] }
        solution: ['open http://localhost:30080']
    say: Nothing has changed in the cluster. The Deployment wants three pods with `hello:1`, and it has them.
    sayIf: { pods: app=hello, are: new, count: 0 }

  - name: One name, two apps
    edit: [server.js, Dockerfile]
    assumes: { intro: [hello, 3] }
    intro: On the nodes, `hello:1` now means the new code. Sooner or later, some pod will be replaced.
    tasks:
      - text: Delete one of the three pods, and watch what your customers read.
        told: all
        until:
          - { objects: Deployment/hello, where: { spec.template.spec.containers.0.image: 'hello:1', status.readyReplicas: 3 } }
          - { pods: app=hello, are: old }
          - { pods: app=hello, are: new }
          - { reaches: Service/default/hello, contains: Welcome, count: 1.. }
        hints:
          - when: { pods: app=hello, are: old, count: 0 }
            text: All the old pods are gone, so there is nothing to compare. Start this step again, and delete only one.
            rewind: true
          - text: '`kubectl get pods` lists their names. Give one of them to `kubectl delete pod`.'
        solution: ['kubectl delete $(kubectl get pods -l app=hello -o name | head -1)']
    say: Some customers read `Hello` and others `Welcome`, although every pod claims to run `hello:1`. A reused tag no longer tells you what runs.

  - name: A tag of its own
    edit: [server.js, Dockerfile]
    prepare:
      - *ship
      - kubectl set image deployment/hello app=hello:1; kubectl scale deployment hello --replicas=3
      - kubectl delete pods -l app=hello; kubectl rollout status deployment hello
      - sleep 8
    prepareReason: The pods are new, so that all three run the first version again.
    assumes: { intro: [hello, '1'] }
    intro: Let's do it properly. `hello:1` is the first version again, and your change is still in `server.js`.
    tasks:
      - text: Build your change as `hello:2`, and let kind load that image into the nodes.
        told: [hello]
        until:
          - *loaded
          - &second { succeeds: 'kubectl run trial --image=hello:2 && sleep 5 && kubectl exec trial -- wget -qO- 127.0.0.1:8080', contains: Welcome }
        hints:
          - when: { ran: 'kind load hello:1' }
            text: That has overwritten the first version, which you will need later. Start this step again, and use the tag `2`.
            rewind: true
          - when: [*loaded, { not: *second }]
            text: *stale
          - when: { ran: 'docker build hello:2', latest: true }
            text: The image is on your laptop. The nodes still need their copies.
          - text: You need `docker build` and `kind load` as before, with another tag.
        solution: ['docker build -t hello:2 .', 'kind load docker-image hello:2']
    say: The nodes now have both versions, each under its own name.

  - name: Roll it out
    edit: [server.js, Dockerfile]
    assumes: { intro: [hello, '1'], say: [requests] }
    intro: A new tag changes the pod template, and that is what starts a rollout. Your container is named `app`.
    question:
      ask: A Deployment with three pods rolls out a new image. What do its users get in the meantime?
      answers:
        - text: Errors, until the new pods are ready
          reply: An old pod leaves only when a new one is ready to take its place.
          happens: { requests: unanswered }
        - text: Answers from both versions
          right: true
          happens: [{ requests: pods, count: 4.. }, { requests: unanswered, count: 0 }]
        - text: Only the old version, until all new pods are ready
          reply: The Service sends requests to every ready pod, whatever its version.
          happens: { requests: pods, count: ..3 }
      evidence: { text: 'Old and new pods answered side by side, and no request was lost.' }
    tasks:
      - text: Release `hello:2`. The loop then asks for the page once a second.
        example: |
          kubectl set image deployment/hello app=hello:2
          for i in $(seq 25); do curl -s localhost:30080; sleep 1; done
        mark: Welcome
        told: all
        until:
          - { objects: Deployment/hello, where: { spec.template.spec.containers.0.image: 'hello:2', status.replicas: 3, status.updatedReplicas: 3, status.readyReplicas: 3 } }
          - { pods: app=hello, are: old, count: 0 }
          - { reaches: Service/default/hello, contains: Welcome }
        hints:
          - when: &unpulled { pods: app=hello, where: { status.containerStatuses.0.state.waiting.reason: { oneOf: [ErrImagePull, ImagePullBackOff] } } }
            text: &missing The nodes do not have that image. Check its tag, and whether you have loaded it.
        solution: ['kubectl set image deployment/hello app=hello:2']
    say: Everybody reads `Welcome` now. For a while both versions answered, so each release has to get along with the one before it.

  - name: Take it back
    edit: [server.js, Dockerfile]
    speed: 2
    assumes: { intro: [hello, '2'], say: ['1'] }
    intro: Your regulars miss the old greeting. You need not edit or build anything, because the nodes still have `hello:1`.
    tasks:
      - text: Undo the release.
        told: [hello]
        until:
          - { objects: Deployment/hello, where: { spec.template.spec.containers.0.image: 'hello:1', status.replicas: 3, status.updatedReplicas: 3, status.readyReplicas: 3 } }
          - { pods: app=hello, are: old, count: 0 }
          - { reaches: Service/default/hello, contains: Hello }
        hints:
          - text: The command begins with `kubectl rollout undo`. Then come the type and the name.
        solution: [kubectl rollout undo deployment hello]
    say: An undo brings back the name of the old image. That works only as long as nobody has reused its tag.

  - name: The whole way
    edit: [server.js, Dockerfile]
    speed: 2
    assumes: { intro: [hello], say: [requests] }
    intro: Your customers have agreed on a greeting at last. This time, you get no commands.
    tasks:
      - text: Make every pod answer `Howdy`, from the image `hello:3`.
        mark: res.end
        told: all
        until:
          - &third { objects: Deployment/hello, where: { spec.template.spec.containers.0.image: 'hello:3', status.replicas: 3, status.updatedReplicas: 3, status.readyReplicas: 3 } }
          - { reaches: Service/default/hello, contains: Howdy }
        hints:
          - when: *unpulled
            text: *missing
          - when: [*third, { pods: app=hello, are: old, count: 0 }, { reaches: Service/default/hello, contains: Howdy, count: 0 }]
            text: The pods run `hello:3`, but it was built without the new greeting. Start this step again, and edit before you build.
            rewind: true
          - text: 'There are four steps: edit, build, load, and set the image.'
        solution:
          - write:
              server.js: |
                const http = require('http');
                const os = require('os');

                const server = http.createServer((req, res) => {
                  res.end(`Howdy from ${os.hostname()}\n`);
                });

                server.listen(8080);
                process.on('SIGTERM', () => server.close());
          - docker build -t hello:3 .
          - kind load docker-image hello:3
          - kubectl set image deployment/hello app=hello:3
    say: Edit, build, ship, roll out. A delivery pipeline takes the same steps, often with the Git commit as the tag.
