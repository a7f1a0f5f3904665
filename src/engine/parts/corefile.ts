/** Reads a Corefile that is not the one of kubeadm. */
export { corefiles as default } from '../components/coredns/corefile.ts';
