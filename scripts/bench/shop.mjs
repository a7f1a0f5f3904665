// What the benchmarks of causes and experiments share. Their `app` is `shop` or Online Boutique, and both have a frontend.

/** One command line that deploys the shop. */
export const SHOP = [
  'kubectl create deployment stock --image=orrery/stock:1.0 --replicas=2',
  'kubectl expose deployment stock --port=80 --target-port=8080',
  'kubectl create deployment frontend --image=orrery/shop:1.0 --replicas=3',
  'kubectl set env deployment/frontend STOCK_SERVICE_ADDR=stock:80',
  'kubectl expose deployment frontend --port=80 --target-port=8080',
].join(' && ');

export const USERS = {
  to: 'Service/default/frontend',
  from: '*',
  perSecond: 10,
  followsCalls: true,
};

/** The variable in which the frontend has the address of a Service that it calls. */
export const addressIn = (app) => (app === 'shop' ? 'STOCK_SERVICE_ADDR' : 'CARTSERVICE_ADDR');

/** A command that changes three variables, of which one breaks a call. */
export const breaking = (app) =>
  `kubectl set env deployment/frontend LOG_LEVEL=debug ${addressIn(app)}=nowhere:80 REGION=eu`;

export const SCALING = 'kubectl scale deployment/frontend --replicas=4';
