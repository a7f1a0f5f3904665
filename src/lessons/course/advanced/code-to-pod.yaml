lesson: 2
title: From your code to a pod
tagline: How does my own app get into the cluster?
description: You pack ten lines of JavaScript into an image, try it on your laptop, and find out why the cluster cannot start it yet.
minutes: 7
parts: [kubelet, containerd]
explainedIn: [containerd, kubelet]
learned:
  - Build an image from your code and a Dockerfile.
  - Try an image on your laptop before you deploy it.
  - Recognise an image that the nodes cannot get, and bring it to them.
commands:
  - { run: 'docker build -t hello:1 .', text: Build an image from the files in this folder }
  - { run: 'docker run -d -p 8080:8080 hello:1', text: Run an image on your laptop }
  - { run: 'kind load docker-image hello:1', text: Copy an image to the nodes of a kind cluster }
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
files:
  server.js: |
    const http = require('http');
    const os = require('os');

    const server = http.createServer((req, res) => {
      console.log(req.method, req.url);
      res.end(`TODO from ${os.hostname()}\n`);
    });

    server.listen(8080);
    process.on('SIGTERM', () => server.close());
  Dockerfile: |
    FROM node:22-alpine
    WORKDIR /app
    CMD ["node", "server.js"]
stops:
  - name: Ten lines of code
    view: idea/cluster
    show: [workers, users]
    objects: [used]
    edit: server.js
    prepare:
      - kubectl create service nodeport hello --tcp=80:8080 --node-port=30080
      - users: { to: Service/default/hello, via: '*', perSecond: 2 }
      - wait: { requests: unanswered, count: 4.. }
    assumes: { intro: [hello, requests] }
    intro: Customers are waiting at the Service `hello`, and this time you write the app. It answers each request with a greeting and the name of its host.
    tasks:
      - text: The greeting is not finished. Replace `TODO` with `Hello`.
        mark: res.end
        told: all
        until:
          - { file: server.js, contains: [createServer, Hello] }
          - { not: { file: server.js, contains: TODO } }
        solution:
          - write:
              server.js: |
                const http = require('http');
                const os = require('os');

                const server = http.createServer((req, res) => {
                  console.log(req.method, req.url);
                  res.end(`Hello from ${os.hostname()}\n`);
                });

                server.listen(8080);
                process.on('SIGTERM', () => server.close());
    say: That is a whole web server. But Kubernetes does not run source files. It runs images.

  - name: Pack it into an image
    edit: [Dockerfile, server.js]
    intro: A Dockerfile is the recipe for an image. This one begins with Node.js and says what to start, but it leaves out your code.
    tasks:
      - text: Add the line `COPY server.js .` below `WORKDIR`, and build the image.
        example: docker build -t hello:1 .
        mark: WORKDIR
        target: false
        told: [hello]
        until:
          - &built { ran: docker build }
          - &answers { succeeds: 'docker run -d -p 18080:8080 hello:1 && sleep 2 && curl -s localhost:18080', contains: Hello }
        hints:
          - when: [*built, { not: { succeeds: 'docker image inspect hello:1' } }]
            text: The image needs the name `hello:1`, which you give it with `-t`.
          - when: [*built, { not: { succeeds: 'docker run --rm hello:1 ls server.js' } }]
            text: The image was built, but your code is not in it. Put the `COPY` line below `WORKDIR`, and build again.
          - when: [*built, { not: *answers }]
            text: The app in this image does not answer `Hello` on port 8080. Check both files, and build again.
          - text: Both commands end with a dot, which means "this folder".
        solution:
          - write:
              Dockerfile: |
                FROM node:22-alpine
                WORKDIR /app
                COPY server.js .
                CMD ["node", "server.js"]
          - docker build -t hello:1 .
    say: The image holds Node.js and a copy of your file. Its name is `hello`, and the `1` after the colon is its tag.

  - name: Try it on your laptop
    edit: [server.js, Dockerfile]
    intro: You need no cluster to try an image. Docker runs it on your laptop, and `-p` leads a port of the laptop into the container.
    tasks:
      - text: Start a container from your image.
        example: docker run -d --name hello -p 8080:8080 hello:1
        told: [hello]
        until:
          - { ran: docker }
          - { succeeds: 'curl -s localhost:8080', contains: Hello }
        hints:
          - when: { output: is already in use, latest: true }
            text: An earlier container still has that name. Remove it with `docker rm -f hello`.
          - when: [{ ran: docker run }, { not: { succeeds: 'sleep 2; curl -s localhost:8080' } }]
            text: Nothing answers on port 8080 of your laptop. Remove the container with `docker rm -f hello`, and start it with `-p 8080:8080`.
        solution: ['docker run -d --name hello -p 8080:8080 hello:1']
      - text: Open your page.
        example: open http://localhost:8080
        afterPrevious: true
        told: all
        until: { any: [{ ran: open }, { output: Hello from }] }
        solution: ['open http://localhost:8080']
    say: Your code has answered, with the ID of its container as the host's name. Your customers are still waiting, because the cluster knows nothing of it.
    sayIf: { endpoints: hello, count: 0 }

  - name: Off to the cluster
    edit: [server.js, Dockerfile]
    prepare:
      - kubectl delete deployment hello --ignore-not-found --cascade=foreground
      - for node in kind-worker kind-worker2; do docker exec $node crictl rmi hello:1 || true; done
    prepareReason: You were ahead of the lesson. This step begins with a cluster that has never seen your app.
    assumes: { say: [hello] }
    intro: It works on your machine. Now ask the cluster to run the same image.
    question:
      ask: You build an image on your laptop, and create a Deployment with it straight away. What happens?
      answers:
        - text: kubectl uploads the image, and the pod starts
          reply: kubectl sends only the name of the image. Each node has to get the image for itself.
          happens: { pods: app=hello, are: ready }
        - text: kubectl refuses, because the cluster lacks the image
          misconception: applied-runs
          reply: The API server does not check whether an image exists. The node finds that out later.
          happens: { objects: Deployment/hello, count: 0 }
        - text: A pod is created, but it cannot start
          right: true
          happens: &unpulled { pods: app=hello, are: unready, where: { spec.containers.0.image: 'hello:1', status.containerStatuses.0.state.waiting.reason: { oneOf: [ErrImagePull, ImagePullBackOff] } } }
      evidence: { text: 'kubectl said "created", but the node cannot pull the image.', mark: created }
    tasks:
      - text: Deploy your image, and watch the pod.
        example: kubectl create deployment hello --image=hello:1
        told: all
        until: [{ objects: Deployment/hello }, *unpulled]
        hints:
          - when: { pods: app=hello, are: ready }
            text: You have skipped the mistake that this step is about. Start it again, and only create the Deployment.
            rewind: true
        solution: ['kubectl create deployment hello --image=hello:1']
    say: The pod reports `ErrImagePull`. Nearly everybody meets this error with their first image.

  - name: Bring the image to the nodes
    edit: [server.js, Dockerfile]
    speed: 2
    assumes: { intro: [hello], say: [requests] }
    intro: Each node has its own images, and cannot see those on your laptop. It pulls a missing one from a registry.
    tasks:
      - text: Where has the node looked? Ask kubectl to `describe` the pod, and read its events.
        example: kubectl describe pods
        mark: docker.io
        told: all
        until: { any: [{ ran: kubectl describe, contains: 'Containers:' }, { output: 'docker.io/library/hello:1' }] }
        solution: [kubectl describe pods]
      - text: It asked Docker Hub, which has never heard of your app. This cluster was made with kind, so let kind copy the image to the nodes.
        example: kind load docker-image hello:1
        told: all
        until:
          - { objects: Deployment/hello, where: { spec.template.spec.containers.0.image: 'hello:1', status.readyReplicas: { atLeast: 1 } } }
          - { requests: answered, count: 6.. }
          - { reaches: Service/default/hello, contains: Hello }
        hints:
          - when: { objects: Deployment/hello, where: { spec.template.spec.containers.0.imagePullPolicy: Always } }
            text: With `imagePullPolicy` set to `Always`, a node asks the registry even if it has the image. Set it to `IfNotPresent`.
          - when: [{ ran: kind load }, *unpulled]
            text: The node will try again in a moment.
          - when: [{ pods: app=hello, are: new }, *unpulled]
            text: A new pod has the same problem, because the image is still only on your laptop.
        solution: ['kind load docker-image hello:1']
    say: The node found the image at its next try. For a cluster in a cloud, you would `docker push` it to a registry that the nodes can reach.

  - name: Answered by a pod
    edit: [server.js, Dockerfile]
    assumes: { intro: [hello] }
    intro: Your app is now a Deployment like any other. Its Service has the node port 30080.
    tasks:
      - text: Scale `hello` to three pods.
        told: all
        until: { objects: Deployment/hello, where: { spec.replicas: 3, status.readyReplicas: 3 } }
        hints:
          - text: The command begins with `kubectl scale deployment hello`, and needs `--replicas`.
        solution: [kubectl scale deployment hello --replicas=3]
      - text: Open the page that your customers get, and reload it a few times.
        example: open http://localhost:30080
        afterPrevious: true
        told: all
        until: { any: [{ ran: open }, { output: from hello- }] }
        solution: ['open http://localhost:30080']
    say: In a pod, `os.hostname()` is the name of the pod. So the page tells you which of the three has answered.

  - name: Tidy up
    edit: [server.js, Dockerfile]
    assumes: { intro: [hello], say: [requests] }
    intro: Docker still has your trial container and its image on your laptop.
    question:
      ask: Pods run an image that you loaded into the nodes. You delete it from your laptop. What happens to the app?
      answers:
        - text: It keeps running, and new pods can start too
          right: true
          happens: &starts { succeeds: 'kubectl run trial --image=hello:1 && kubectl wait --for=condition=Ready pod/trial --timeout=8s' }
        - text: It keeps running, but new pods cannot start
          reply: A new pod uses the copy on its node. Only a node that joins later would lack the image.
          happens: { not: *starts }
        - text: Its pods stop running
          reply: '`kind load` made copies. Nothing in the cluster depends on your laptop.'
          happens: { endpoints: hello, count: 0 }
      evidence: { text: 'The image is gone from your laptop, and a new pod has started all the same.' }
    tasks:
      - text: Remove the container and the image from your laptop.
        example: docker rm -f hello && docker rmi hello:1
        told: [hello]
        until:
          - { ran: docker }
          - { not: { succeeds: 'docker image inspect hello:1' } }
        hints:
          - when: { output: conflict, latest: true }
            text: A container still uses the image. Find it with `docker ps -a`, and remove it with `docker rm -f`.
        solution: ['docker rm -f hello && docker rmi hello:1']
      - text: Now scale `hello` to four pods.
        afterPrevious: true
        told: all
        until: { objects: Deployment/hello, where: { spec.replicas: 4, status.readyReplicas: 4 } }
        solution: [kubectl scale deployment hello --replicas=4]
    say: Your laptop and each node have their own images. To build an app like this in free play, choose Add, and then Your own app.
