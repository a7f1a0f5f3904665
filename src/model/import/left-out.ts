/** An import lists the charts and bases that it could not deploy on one of the app's workloads, so that a picture can name them. */
export const LEFT_OUT = 'kube-orrery/left-out';
