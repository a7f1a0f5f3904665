import type { Ingress, IngressClass } from '../../../../model/api/generated/types.ts';
import { extended } from '../../../api/share.ts';
import type { Plugin } from './plugin.ts';

const CLASSES = '/registry/ingressclasses/';
const IS_DEFAULT = 'ingressclass.kubernetes.io/is-default-class';
const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';

/**
 * A new Ingress without a class gets the default one; of several the newest. One that is there keeps none.
 * Source: plugin/pkg/admission/network/defaultingressclass/admission.go
 */
export const defaultIngressClass: Plugin = ({ state, info }, verb, object) => {
  if (object.kind !== 'Ingress' || verb !== 'create' || info.subresource !== '') return { object };
  const ingress = object as Ingress;
  const { spec = {}, metadata } = ingress;
  if (spec.ingressClassName !== undefined || metadata.annotations?.[CLASS_ANNOTATION] !== undefined) return { object };
  const classes = state.objects.by('collection', CLASSES) as IngressClass[];
  const [chosen] = classes
    .filter((one) => one.metadata.annotations?.[IS_DEFAULT] === 'true')
    .sort(
      (a, b) =>
        newerFirst(a.metadata.creationTimestamp, b.metadata.creationTimestamp) ||
        (a.metadata.name < b.metadata.name ? -1 : 1),
    );
  if (chosen === undefined) return { object };
  return { object: extended(ingress, { spec: extended(spec, { ingressClassName: chosen.metadata.name }) }) };
};

const newerFirst = (a = '', b = ''): number => (a === b ? 0 : a > b ? -1 : 1);
