lesson: 2
revision: 5
title: Permissions with RBAC
tagline: Who may do what in the cluster?
description: Your support tool cannot help a customer, because it has no permissions. You give it what it needs, and close a leak.
minutes: 8
parts: [apiserver]
explainedIn: [api-server]
cluster: { version: '1.36', workers: 2, knownImagesOnly: true }
learned:
  - List permissions in a Role, and hand them out with a RoleBinding.
  - Test what another account is allowed to do.
  - Spot a permission that reveals your Secrets.
commands:
  - { run: 'kubectl auth can-i list pods --as=system:serviceaccount:default:support', text: Asks whether an account may do something. }
  - { run: 'kubectl create rolebinding NAME --role=helper --serviceaccount=default:support', text: Gives a Role to a ServiceAccount. }
  - { run: kubectl get rolebindings -o wide, text: Shows who has which Role. }
files:
  role.yaml: |
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata:
      name: helper
    rules:
      - apiGroups: [""]
        resources: [pods]
        verbs: [get, list]
stops:
  - name: Support is locked out
    view: idea/cluster
    show: [workers, users, objects]
    objects: [Deployment, Pod, Service, ServiceAccount, Role, RoleBinding]
    request: kubectl get pods --as=system:serviceaccount:default:support
    prepare:
      - kubectl create configmap shop-config --from-literal='GREETING=Welcome to the shop'
      - kubectl create secret generic payment --from-literal=key=teapot-4711
      - apply: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata: { name: orders }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: shop }
          spec:
            selector: { matchLabels: { app: shop } }
            template:
              metadata: { labels: { app: shop } }
              spec:
                containers:
                  - name: shop
                    image: orrery/shop:1.1
                    envFrom: [{ configMapRef: { name: shop-config } }, { secretRef: { name: payment } }]
                    readinessProbe: { httpGet: { path: /healthz, port: 8080 } }
                    resources: { requests: { cpu: 200m, memory: 64Mi } }
                    volumeMounts: [{ name: data, mountPath: /data }]
                volumes: [{ name: data, persistentVolumeClaim: { claimName: orders } }]
      - kubectl expose deployment shop --port=80 --target-port=8080
      - wait: { rules: shop }
      - kubectl create serviceaccount support
      - apply: role.yaml
      - apply: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: { name: support }
          spec:
            selector: { matchLabels: { app: support } }
            template:
              metadata: { labels: { app: support } }
              spec:
                serviceAccountName: support
                containers: [{ name: support, image: 'alpine/kubectl:1.35.0', command: [sleep, infinity] }]
      - wait: { pods: app=support, are: ready }
      - users: { to: Service/default/shop, from: kind-worker, perSecond: 2 }
      - wait: { requests: answered, count: 4.. }
    assumes: { intro: [support, requests] }
    intro: Your support tool cannot list the pods. It signs in with a ServiceAccount, and a new one has no permissions.
    docker: Whoever can use Docker's socket may do everything. Kubernetes checks each request.
    tasks:
      - text: Press "Send a request" to list the pods as the tool's ServiceAccount.
        until: { any: [{ output: Forbidden }, { ran: kubectl get pods --as=system:serviceaccount:default:support, strict: true }] }
        mark: Forbidden
        solution: ['kubectl get pods --as=system:serviceaccount:default:support']
      - text: The Role `helper` is a list of permissions, but nobody has it. Give it to the tool with a RoleBinding.
        example: |
          kubectl create rolebinding support-helper \
            --role=helper \
            --serviceaccount=default:support
        told: [RoleBinding]
        until:
          - { can: list pods, as: 'system:serviceaccount:default:support' }
          - { objects: RoleBinding, where: { roleRef.name: helper } }
          - not: &excess
              any:
                - { can: create pods, as: 'system:serviceaccount:default:support' }
                - { can: list secrets, as: 'system:serviceaccount:default:support' }
        hints:
          - &tooMuch
            when: *excess
            text: That gives support far more than it needs. Take it back, and allow only what was asked for.
        solution: ['kubectl create rolebinding support-helper --role=helper --serviceaccount=default:support']
      - text: Send the request again.
        afterPrevious: true
        until: { ran: kubectl get pods --as=system:serviceaccount:default:support, strict: true, contains: shop- }
        solution: ['kubectl get pods --as=system:serviceaccount:default:support']
    say: A Role says what may be done, and a RoleBinding says who may do it. This is role-based access control, or RBAC.

  - name: One more verb
    view: idea/access/ServiceAccount/default/support
    shop: true
    edit: role.yaml
    mark: verbs
    choices: { cell: delete-pods }
    assumes: { intro: [support], say: [support] }
    intro: Support wants to delete a pod that is stuck, but may not. A Role lists types of objects under `resources`, and what may be done with them under `verbs`.
    question:
      ask: You add a verb to a Role that is already bound to an account. When can the account use it?
      answers:
        - text: At once
          right: true
          happens: { can: delete pods, as: 'system:serviceaccount:default:support' }
        - text: After you bind the Role again
          reply: A binding holds no copy of the Role. It only points to it.
          happens: { can: delete pods, as: 'system:serviceaccount:default:support', count: 0 }
        - text: After its program has restarted
          reply: The program carries only its identity. Its permissions are looked up for each request.
          happens: { can: delete pods, as: 'system:serviceaccount:default:support', count: 0 }
      evidence: { text: The same binding now allows more. }
    tasks:
      - text: Allow support to delete pods, and apply the file.
        until:
          - { can: delete pods, as: 'system:serviceaccount:default:support' }
          - { can: list pods, as: 'system:serviceaccount:default:support' }
          - not: *excess
        hints:
          - *tooMuch
          - text: 'The last line becomes `verbs: [get, list, delete]`.'
        solution:
          - write:
              role.yaml: |
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata:
                  name: helper
                rules:
                  - apiGroups: [""]
                    resources: [pods]
                    verbs: [get, list, delete]
          - kubectl apply -f role.yaml
    say: Support can now delete the stuck pod, and its Deployment makes a new one.

  - name: Next door
    choices: { cell: list-pods, namespace: depot }
    prepare:
      - kubectl get namespace depot || kubectl create namespace depot
      - kubectl create deployment stock --image=orrery/stock:1.0 -n depot
    assumes: { intro: [support, stock] }
    intro: The stock app runs in the namespace `depot`, and there support is locked out again. A Role and its binding apply only in their own namespace.
    files: [role.yaml]
    tasks:
      - text: Create the same Role there, from `role.yaml`.
        told: [Role]
        until: { objects: Role/helper, namespace: depot }
        hints:
          - when: { output: unchanged, strict: true, latest: true }
            text: That went to `default`, which has this Role already. Add `-n depot`.
          - text: Apply the file with `-n depot`.
        solution: [kubectl apply -f role.yaml -n depot]
      - text: This command binds a Role in `default`. Run it for `depot`.
        example: |
          kubectl create rolebinding support \
            --role=helper \
            --serviceaccount=default:support
        told: [support]
        until:
          - { can: list pods, as: 'system:serviceaccount:default:support', namespace: depot }
          - { objects: RoleBinding, namespace: depot, where: { roleRef.name: helper } }
        hints:
          - when: { objects: RoleBinding, namespace: depot, where: { subjects.0.namespace: depot } }
            text: The account still lives in `default`, so it stays `default:support`. Delete this binding, and create it again.
          - when: { objects: RoleBinding/support }
            text: That binding went to `default`. Add `-n depot`.
          - text: Add `-n depot`.
        solution: ['kubectl create rolebinding support --role=helper --serviceaccount=default:support -n depot']
    say: For all namespaces at once, there are ClusterRoles and ClusterRoleBindings.

  - name: It only wants a list
    choices: { cell: list-secrets, namespace: default }
    touch: ['bind/audit/*']
    prepareReason: Support has finished its work in `depot`, and has handed that permission back.
    request: kubectl get secrets -o yaml --as=system:serviceaccount:default:support
    prepare:
      - kubectl delete rolebindings --all -n depot
      - kubectl delete rolebinding support --ignore-not-found
      - apply: |
          apiVersion: rbac.authorization.k8s.io/v1
          kind: Role
          metadata:
            name: audit
          rules:
            - apiGroups: [""]
              resources: [secrets]
              verbs: [list]
    assumes: { intro: [payment, cook, requests], say: [payment] }
    intro: The Role `audit` should only show which Secrets exist. It allows `list` for all of them, but not `get` for a single one.
    question:
      ask: An account may `list` Secrets, but not `get` them. What can it see?
      answers:
        - text: Only their names
          reply: kubectl's table hides the values, but a list contains the whole objects.
          happens: { output: dGVhcG90LTQ3MTE=, count: 0 }
        - text: Their names and their values
          right: true
          happens: { output: dGVhcG90LTQ3MTE= }
        - text: Nothing, because it needs both verbs
          reply: Each verb works by itself. `get` is for asking for one object by its name.
          happens: { output: 'name: payment', count: 0 }
      evidence: { text: 'That is your payment key, in base64.', mark: 'key:' }
    tasks:
      - text: Bind the Role `audit` with its switch.
        told: [RoleBinding]
        until:
          - { can: list secrets, as: 'system:serviceaccount:default:support' }
          - { objects: RoleBinding, where: { roleRef.name: audit } }
        solution: ['kubectl create rolebinding support-audit --role=audit --serviceaccount=default:support']
      - text: Press "Send a request" to list the Secrets as YAML, as the tool's ServiceAccount.
        afterPrevious: true
        mark: 'key:'
        until: { ran: kubectl get secrets --as=system:serviceaccount:default:support, strict: true, contains: dGVhcG90LTQ3MTE= }
        solution: ['kubectl get secrets -o yaml --as=system:serviceaccount:default:support']
      - text: That is your payment key! Take the permission back before the cook hears of it. `kubectl get rolebindings -o wide` shows who has which Role.
        afterPrevious: true
        touch: false
        until: [{ can: list secrets, as: 'system:serviceaccount:default:support', count: 0 }, { can: list pods, as: 'system:serviceaccount:default:support' }]
        hints:
          - when: { can: list pods, as: 'system:serviceaccount:default:support', count: 0 }
            text: 'Now support cannot list pods. Bind `helper` again: `kubectl create rolebinding support-helper --role=helper --serviceaccount=default:support`.'
          - text: Delete the RoleBinding that gives it the Role `audit`.
        solution: [kubectl delete rolebinding support-audit]
    say: Whoever may list Secrets can read them all. No rule can forbid anything, so you close a leak by taking back what was granted.

  - name: 'Puzzle: the vanishing pods'
    view: idea/cluster
    shop: false
    edit: role.yaml
    speed: 2
    prepare:
      - write:
          role.yaml: |
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata:
              name: helper
            rules:
              - apiGroups: [""]
                resources: [pods]
                verbs: [get, list, delete]
      - kubectl delete rolebindings,roles --all; kubectl apply -f role.yaml
      - kubectl delete namespace depot --ignore-not-found
      - kubectl create serviceaccount cook
      - kubectl create rolebinding support --role=helper --serviceaccount=default:support --serviceaccount=default:cook
      # This version loads for longer than the cook waits, so the shop stays closed.
      - kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"shop","image":"orrery/shop:2.0","readinessProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":2}}]}}}}'
      - kubectl rollout status deployment shop
      - apply: |
          apiVersion: v1
          kind: Pod
          metadata: { name: cook }
          spec:
            serviceAccountName: cook
            terminationGracePeriodSeconds: 1
            containers:
              - name: cook
                image: alpine/kubectl:1.35.0
                command: [sh, -c, 'while true; do kubectl delete pods -l app=shop --wait=false; sleep 10; done']
      - wait: { load: failing, count: 100 }
    prepareReason: That was the cook, while you were not looking.
    assumes: { intro: [support, cook, requests], say: [support, cook] }
    intro: Your pods vanish before they can serve anybody. The cook is not even hiding. "I have permission," he says.
    cook:
      taunt: Another pod? Thank you very much!
      defeat: Forbidden? Do they know who I am?
    tasks:
      - text: Take that permission away from him. Support must still be able to list and delete pods.
        target: false
        told: [support]
        until:
          - { can: delete pods, as: 'system:serviceaccount:default:cook', count: 0 }
          - { can: list pods, as: 'system:serviceaccount:default:support' }
          - { can: delete pods, as: 'system:serviceaccount:default:support' }
          - { endpoints: shop }
          - { load: failing, count: 0 }
          - not: *excess
        hints:
          - *tooMuch
          - when: { objects: Deployment/shop, count: 0 }
            text: That was your own Deployment, and the cook is delighted. Turn back time.
            rewind: true
          - when: { objects: Role/helper, count: 0 }
            text: That stops the cook, but support needs this Role too. Apply `role.yaml` again, and look at who has it.
          - when: [{ can: list pods, as: 'system:serviceaccount:default:cook' }, { can: delete pods, as: 'system:serviceaccount:default:support', count: 0 }]
            text: That stops the cook, but support too, because they share the Role. Which object decides who has a Role?
          - when: [{ can: delete pods, as: 'system:serviceaccount:default:cook', count: 0 }, { can: delete pods, as: 'system:serviceaccount:default:support', count: 0 }]
            text: The cook is locked out, and so is support. Give it a binding of its own, to a Role that can delete pods.
          - when: [{ can: delete pods, as: 'system:serviceaccount:default:cook', count: 0 }, { can: list pods, as: 'system:serviceaccount:default:support' }]
            text: He is getting "Forbidden" now. Your pods need 15 seconds to load.
          - when: { objects: ServiceAccount/cook, count: 0 }
            text: His account is gone, but a binding still names it. A new account of that name would get the same permissions.
          - when: { pods: cook, count: 0 }
            text: The shop recovers for now, but his account may still delete pods. He can use it from any computer.
          - when: { objects: RoleBinding, count: 2.. }
            text: Bindings only add permissions. The one that names the cook is still there.
          - text: '`kubectl get rolebindings -o wide` shows who has which Role. Read the whole line.'
          - text: Replace the shared binding. You need `kubectl create rolebinding NAME --role=helper --serviceaccount=default:support`.
        solution:
          # A new Role, because the reader may have changed or deleted `helper`.
          - kubectl delete rolebindings --all
          - kubectl create role support-only --verb=get,list,delete --resource=pods
          - kubectl create rolebinding support --role=support-only --serviceaccount=default:support
    say: The cook had added his name to support's RoleBinding. Now all that he gets is "Forbidden". To see what somebody may do, read the bindings as well as the Roles.
