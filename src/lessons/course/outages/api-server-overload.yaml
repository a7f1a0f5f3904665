lesson: 2
revision: 3
title: Telemetry overloads the API server
tagline: After OpenAI, 2024
description: A new agent on every node lists large objects without a pause. Removing it needs the API server that it has brought down.
minutes: 5
parts: [apiserver]
cluster: { version: '1.36', workers: 3, knownImagesOnly: true }
files:
  setup.yaml: |
    apiVersion: v1
    kind: ConfigMap
    metadata: { name: orrery-images }
    data:
      shop: '{ image: shop:1, ports: [8080], routes: [{ calls: "https://10.96.0.1/livez", body: Welcome }] }'
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      replicas: 3
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec: { containers: [{ name: shop, image: 'shop:1' }] }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
    ---
    { apiVersion: v1, kind: ServiceAccount, metadata: { name: telemetry } }
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: { name: telemetry }
    roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
    subjects: [{ kind: ServiceAccount, name: telemetry, namespace: default }]
  telemetry.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: { name: telemetry }
    spec:
      selector: { matchLabels: { app: telemetry } }
      template:
        metadata: { labels: { app: telemetry } }
        spec:
          serviceAccountName: telemetry
          nodeSelector: { telemetry: enabled }
          containers:
            - name: agent
              image: nicolaka/netshoot
              env: [{ name: LIMIT, value: '0' }]
              command:
                - sh
                - -c
                - >-
                  hey -z 1h -c 10 -q 2 -H 'User-Agent: curl'
                  -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)"
                  "https://10.96.0.1/api/v1/namespaces/default/configmaps?limit=$LIMIT"
  fairness.yaml: |
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: PriorityLevelConfiguration
    metadata: { name: telemetry }
    spec:
      type: Limited
      limited: { nominalConcurrencyShares: 1, limitResponse: { type: Queue, queuing: {} } }
    ---
    apiVersion: flowcontrol.apiserver.k8s.io/v1
    kind: FlowSchema
    metadata: { name: telemetry }
    spec:
      priorityLevelConfiguration: { name: telemetry }
      rules:
        - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: default, name: telemetry } }]
          resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'], clusterScope: true }]
stops:
  - name: Telemetry overloads the API server
    prepare:
      - "docker exec kind-control-plane sed -i 's/^    resources:$/&\\n      limits: { memory: 500Mi }/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 90"
      - head -c 500000 /dev/zero > data; for i in $(seq 16); do kubectl create configmap data-$i --from-file=data; done
      - apply: setup.yaml
      - apply: telemetry.yaml
      - wait: { endpoints: shop, count: 3 }
      - sleep 2
      - users: { name: customers, to: Service/default/shop, perSecond: 10 }
      - wait: { requests: answered, count: 100.. }
    view: idea/cluster
    edit: [telemetry.yaml, fairness.yaml]
    intro: Your team wants better metrics about the control plane, so a new agent will run on every node. It worked well in the small test cluster. The shop here needs the control plane to find its backends.
    button: Roll out the agent
    do:
      - kubectl label nodes --all telemetry=enabled
    speed: 2
    outage:
      users: customers
      source:
        title: API, ChatGPT & Sora Facing Issues
        by: OpenAI, 2024
        url: https://status.openai.com/incidents/ctrsv3lwd797
      simplified: OpenAI's clusters had thousands of nodes, and its services depended on the control plane through DNS. Here three agents list 8 MB of ConfigMaps, the API server fails at a memory limit of 500 MiB, and the shop calls it directly.
      seconds: 50
      chain:
        - text: An agent on each node asks for the same large list again and again.
          when: { containers: app=telemetry }
        - text: The API server holds all those lists at once, and runs out of memory.
          when: { running: apiserver, count: 0 }
        - text: The shop fails with it, and `kubectl` cannot remove the agent.
          when: { load: failing, of: customers, count: 50.. }
      fixes:
        - label: Let the API server take more requests at once
          do:
            - "docker exec kind-control-plane sed -i 's/- kube-apiserver$/&\\n    - --max-requests-inflight=2000/' /etc/kubernetes/manifests/kube-apiserver.yaml"
            - sleep 90
          works: false
          text: The limit on requests was what protected the server. With more concurrent requests, it holds even more lists in memory.
        - label: Give the agent a small priority level
          do: [kubectl apply -f fairness.yaml]
          works: true
          text: A FlowSchema sends the agent's requests to a level that serves only a few at a time. The rest wait in its queue, where they need little memory, and nobody else waits with them.
          shows: { containers: app=telemetry, count: 3 }
        - label: Limit the agent's CPU and memory
          do:
            - kubectl set resources daemonset telemetry --limits=cpu=100m,memory=64Mi
          works: false
          text: Asking is cheap, and answering is expensive. A pod's limits do not cover the work that it causes in the API server.
        - label: Let the agent ask for small pages
          do: [kubectl set env daemonset telemetry LIMIT=1]
          works: true
          text: With `limit`, the server holds only one page for each request. A watch would be cheaper still, because it sends only what changes.
          shows: { containers: app=telemetry, count: 3 }
    say: The load of a DaemonSet grows with the number of nodes, and the cost of a list grows with the cluster. Give such clients their own priority level, and roll them out in stages.
