lesson: 1
title: Permissions with RBAC
tagline: Who may do what in the cluster?
description: You give the shop's support tool an identity, and exactly the permissions that it needs.
minutes: 8
parts: [apiserver]
explainedIn: [api-server]
cluster: { workers: 2 }
files:
  role.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: support
    rules:
      - apiGroups: [""]
        resources: [pods]
        verbs: [get, list]
stops:
  - name: A new identity
    view: apps
    objects: [Deployment/shop, ServiceAccount/support, Role, RoleBinding]
    intro: You have been the cluster's administrator so far. A program has a ServiceAccount as its identity. With `--as`, an administrator can try what another identity may do.
    prepare:
      - apply: |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: shop-config
          data:
            GREETING: Hello
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
          spec:
            selector:
              app: shop
            ports:
              - port: 80
                targetPort: 8080
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: stock
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: stock
            template:
              metadata:
                labels:
                  app: stock
              spec:
                containers:
                  - name: stock
                    image: orrery/stock:1.0
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: stock
          spec:
            selector:
              app: stock
            ports:
              - port: 80
                targetPort: 8080
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: shop
            template:
              metadata:
                labels:
                  app: shop
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom:
                      - configMapRef:
                          name: shop-config
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: 8080
                      periodSeconds: 5
                    resources:
                      requests:
                        cpu: 100m
                        memory: 64Mi
                      limits:
                        memory: 128Mi
    question:
      ask: We create a ServiceAccount, and list the pods of its own namespace in its name. What happens?
      answers:
        - text: It sees all of them
          misconception: An identity may read its own namespace.
          happens: { output: Running }
        - text: It gets an empty list
          misconception: Objects that you may not see are left out of a list.
          happens: { output: No resources found }
        - text: The request is refused
          right: true
          happens: { output: Forbidden }
      evidence: { text: 'No RoleBinding connects this identity with a Role.', mark: 'Forbidden', look: [ServiceAccount/default/support] }
    do:
      - kubectl create serviceaccount support
      - kubectl get pods --as=system:serviceaccount:default:support
    until: { objects: ServiceAccount/support }
    say: Nothing is allowed until it is granted. The error names the identity, the verb and the resource.

  - name: A Role and a binding
    edit: role.yaml
    intro: A Role lists verbs and the resources that they apply to. It has no effect until a RoleBinding gives it to somebody.
    tasks:
      - text: Apply the Role.
        until: { objects: Role/support }
        solution: [kubectl apply -f role.yaml]
      - text: Bind it with `kubectl create rolebinding support --role=support --serviceaccount=default:support`.
        until: [{ objects: RoleBinding }, { can: list pods, as: 'system:serviceaccount:default:support' }]
        solution: ['kubectl create rolebinding support --role=support --serviceaccount=default:support']
      - text: Check it with `kubectl auth can-i list pods --as=system:serviceaccount:default:support`.
        until: { ran: kubectl auth can-i, contains: 'yes' }
        solution: ['kubectl auth can-i list pods --as=system:serviceaccount:default:support']
    say: 'A pod acts under this identity when its `spec` has `serviceAccountName: support`.'

  - name: Elsewhere
    intro: The ServiceAccount may now list pods in `default`.
    question:
      ask: A Role and a RoleBinding in `default` allow listing pods. What does the same identity get in `kube-system`?
      answers:
        - text: An error that says "Forbidden"
          right: true
          happens: { output: Forbidden }
        - text: The pods of that namespace
          misconception: A Role applies in the whole cluster.
          happens: { output: coredns }
        - text: An empty list of pods
          misconception: Objects that you may not see are left out of a list.
          happens: { output: No resources found }
      evidence: { text: 'The only binding is in `default`.', mark: 'Forbidden', look: [RoleBinding/default/*] }
    do: ['kubectl get pods -n kube-system --as=system:serviceaccount:default:support']
    until: { objects: ServiceAccount/support }
    say: A RoleBinding counts only in its own namespace. For all namespaces there are ClusterRoles and ClusterRoleBindings.

  - name: Just enough
    edit: role.yaml
    intro: Support also has to read logs, and to delete a pod that is stuck. Logs are a resource of their own, named `pods/log`.
    tasks:
      - text: Allow both, but do not let support read Secrets or create pods.
        until:
          - { can: delete pods, as: 'system:serviceaccount:default:support' }
          - { can: get pods --subresource=log, as: 'system:serviceaccount:default:support' }
          - { can: get secrets, as: 'system:serviceaccount:default:support', count: 0 }
          - { can: create pods, as: 'system:serviceaccount:default:support', count: 0 }
        hints:
          - when: { objects: Role/support, where: { rules.*.verbs: { contains: create } } }
            text: Whoever may create pods can mount any Secret of the namespace. Remove that verb.
          - when: { objects: Role/support, where: { rules.*.verbs: { contains: '*' } } }
            text: 'A `*` allows everything, which includes creating pods. List only what support needs.'
          - text: Add `pods/log` to `resources`, and `delete` to `verbs`.
        solution:
          - write:
              role.yaml: |
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata:
                  name: support
                rules:
                  - apiGroups: [""]
                    resources: [pods, pods/log]
                    verbs: [get, list, delete]
          - kubectl apply -f role.yaml
    say: Name each verb and resource, and avoid `*`. A change to a Role takes effect at once.
