lesson: 2
revision: 3
title: Allowed, and still blocked
description: The policy permits exactly this call, and the call fails.
topic: services
difficulty: hard
domains: [ckad/networking, cka/networking]
cluster: { version: '1.36', knownImagesOnly: true }
vary:
  app: [shop, blog, wiki, forum, tickets, gallery]
  ns: [retail, billing, media, support, research]
  caller: [front, checkout, portal]
files:
  policy.yaml: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: $caller-egress
      namespace: $ns
    spec:
      podSelector:
        matchLabels: { run: $caller }
      policyTypes: [Egress]
      egress:
        - to:
            - podSelector:
                matchLabels: { app: $app }
          ports:
            - port: 80
stops:
  - name: Allowed, and still blocked
    prepare:
      - kubectl create namespace $ns
      - kubectl config set-context --current --namespace=$ns
      - kubectl create deployment $app --image=nginx:1.27 --replicas=2
      - kubectl expose deployment $app --port=80
      - kubectl run admin --image=nginx:1.27
      - kubectl run $caller --image=busybox:1.36 -- sleep infinity
      - wait: [{ rules: $app, namespace: $ns, count: 2 }, { pods: all, namespace: $ns, are: ready, count: 4 }]
      - kubectl apply -f policy.yaml
      - users: { from: Pod/$ns/$caller, to: 'http://$app', perSecond: 5 }
      - wait: { requests: unanswered, count: 40.. }
    view: idea/cluster
    show: [workers, users]
    intro: In `$ns`, the pod `$caller` may call `$app` but not `admin`. Since `policy.yaml` was applied, its calls to `http://$app` time out too.
    goal:
      text: All requests answered for 10 s, admin out of reach
      also:
        - { pods: admin, namespace: $ns, are: ready }
        - { connects: 'Pod/$ns/admin:80', from: $caller, namespace: $ns, count: 0 }
        - { reaches: 'dns:$app', from: $caller, namespace: $ns }
        - { pods: admin, namespace: $ns, where: { spec.containers.0.image: { contains: nginx } } }
        - &kept
          objects: Deployment/$app
          namespace: $ns
          where:
            spec.replicas: { atLeast: 2 }
            status.readyReplicas: { atLeast: 1 }
            spec.template.spec.containers.*.image: { contains: nginx }
      unmet: Requests are answered, but `admin` has to run as before, and `$caller` must be able to resolve names but not to reach it.
      unmetIf:
        - when: { not: *kept }
          text: The Deployment has to keep its app and all its replicas.
      hints:
        - text: From `$caller`, try the Service by its address and by its name, with `kubectl exec $caller -- wget -T 2 -O- …`.
          mark: bad address
        - text: An egress policy blocks everything that it does not list, and that includes DNS queries to CoreDNS in kube-system.
        - text: Allow port 53 too, for UDP and TCP.
      solution:
        - kubectl patch networkpolicy $caller-egress --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"to":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kube-system"}}}],"ports":[{"port":53,"protocol":"UDP"},{"port":53,"protocol":"TCP"}]}}]'
      cause:
        view: idea/namespaces/Pod/$ns/$caller
        look: [search]
        commands:
          - { run: 'kubectl exec $caller -- wget -q -O- $(kubectl get service $app -o jsonpath={.spec.clusterIP}) | grep title', mark: Welcome, text: 'The Service answers when it is called by its IP address.' }
          - { run: kubectl exec $caller -- nslookup -timeout=1 $app, mark: timed out, text: The DNS server cannot be reached. }
      wrongFixes:
        - text: Deleting the policy lets the pod reach everything.
          do: [kubectl delete networkpolicy $caller-egress]
        - text: Port 53 without a protocol means TCP, and DNS queries use UDP.
          do:
            - kubectl patch networkpolicy $caller-egress --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53}]}}]'
    say: The call was allowed, but the DNS query before it was not. Nearly every egress policy needs a rule for port 53.
