import { remove, typed } from '../../../scene/kit/sheet/acts.ts';
import { apply, workload } from '../../../scene/kit/sheet/examples.ts';
import type { Reader, States } from '../reader.ts';

const quiet = (reader: Reader): Reader => reader.example('success').act({ act: 'stopAsking' }).wait(1_000);
const addressOf = (reader: Reader): string => /10\.96\.\d+\.\d+/.exec(reader.words)?.[0] ?? '';

const CURL_POD =
  "kubectl exec client -- curl -m 3 $(kubectl get pod -l app=shop -o jsonpath='{.items[0].status.podIP}')";

/** The client has called a pod at its address, and no Service exists. */
const direct = (reader: Reader): Reader =>
  quiet(reader)
    .act(remove('Service/default/shop'))
    .act(typed(`${CURL_POD}:8080`))
    .until(/200 OK.*Straight to the pod/);

function withoutPast(reader: Reader): Reader {
  reader.wait(1_000).choose('requests', 'own');
  reader.focus = { ...reader.focus, staging: { secrets: { before: reader.cluster.now } } };
  return reader;
}

export const STATES: States = {
  'the pods share the requests': (reader) =>
    reader
      .example()
      .wait(6_000)
      .until(/200 OK.*answered.*answered/),
  'a wrong targetPort': (reader) => reader.example('targetPort').until(/nothing listens.*port 3000/),
  'it is corrected': (reader) =>
    reader
      .example('targetPort')
      .set('targetPort', '8080')
      .until(/200 OK.*(answered|got)/),
  'a wrong port': (reader) => reader.example('port').until(/is not on port 8080/),
  'no ready pod': (reader) => reader.example('unready').until(/not ready.*no ready pod/),
  'no pod at all': (reader) =>
    reader
      .example('success')
      .act(remove('Deployment/default/shop'))
      .until(/refused.*matches no pod/),
  'the pods have gone since the last answer': (reader) =>
    quiet(reader)
      .act(remove('Deployment/default/shop'))
      .until(/Earlier: 200 OK.*matches no pod/),
  'a pod is ready since the last refusal': (reader) =>
    quiet(reader)
      .act(typed('kubectl scale deployment shop --replicas=0'))
      .wait(40_000)
      .act(typed('kubectl exec client -- curl -sS -m 3 shop'))
      .until(/refused/)
      .act(typed('kubectl scale deployment shop --replicas=1'))
      .until(/^(?!.*no ready pod).*Earlier: .*refused.*has a ready pod now/),
  'a name that DNS does not know': (reader) => reader.example('name').until(/shoq → \?/),
  'an app that has no Service yet': (reader) =>
    reader
      .start()
      .act(apply(workload('stock', { image: 'orrery/stock:1.0' })))
      .act(typed('kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity'))
      .wait(30_000)
      .act(typed('kubectl exec client -- curl -sS -m 3 stock'))
      .until(/^(?!.*\b53 )(?=.*8080.*the app listens).*stock → \?/),
  'the name is corrected': (reader) =>
    reader
      .example('name')
      .set('url', 'shop')
      .until(/200 OK/),
  'one curl from a pod, among other requests': (reader) =>
    reader
      .example('success')
      .act(typed('kubectl exec client -- curl -s shop/healthz'))
      .until(/shop\/healthz.*200 OK: ok/),
  'one curl from a node': (reader) =>
    quiet(reader)
      .act(typed(`docker exec kind-worker curl -s ${addressOf(reader)}`))
      .until(/200 OK: Welcome.*Node worker/),
  'one curl from the laptop, which has no route': (reader) =>
    quiet(reader)
      .act(typed(`curl -m 2 ${addressOf(reader)}`))
      .until(/Outside.*no route/),
  'one curl from the laptop to a node port': (reader) =>
    quiet(reader)
      .act(
        typed(
          `kubectl patch svc shop -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}'; sleep 2; curl kind-worker:30080`,
        ),
      )
      .until(/200 OK: Welcome.*node port 30080/),
  'a curl straight to a pod': (reader) =>
    quiet(reader)
      .act(typed(CURL_POD))
      .until(/Straight to the pod.*nothing listens/),
  'the other pod stands by': (reader) => direct(reader).until(/answered.*the app listens.*the app listens/),
  'the pod that answered is replaced': (reader) =>
    direct(reader)
      .act(typed('kubectl delete pods -l app=shop'))
      .until(/Earlier: 200 OK.*the app listens.*the app listens.*is gone/),
  'an address that nobody has': (reader) =>
    direct(reader)
      .act(typed('kubectl exec client -- curl -m 3 10.244.1.99:8080'))
      .until(/the app listens.*the app listens.*nobody has this address/),
  'a stop begins with its pods, and without a Service': (reader) =>
    withoutPast(direct(reader)).until(/^(?!.*200 OK).*Pod client.*No Service yet.*8080.*8080/, { withinMs: 0 }),
  'the Service appears before any request': (reader) =>
    withoutPast(direct(reader))
      .act(typed('kubectl expose deployment shop --port=80'))
      .until(/Service shop.*nothing listens.*Nobody has sent/),
  'the Service moves to another port': (reader) =>
    reader
      .example()
      .set('port', '81')
      .until(/nobody replied.*Type shop:81/),
};
