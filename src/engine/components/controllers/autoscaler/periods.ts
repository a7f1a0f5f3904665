import type { HorizontalPodAutoscalerSpec } from '../../../../model/api/generated/types.ts';

/** `--horizontal-pod-autoscaler-sync-period` */
export const PERIOD_MS = 15_000;
/** `--horizontal-pod-autoscaler-downscale-stabilization` */
const DOWN_SECONDS = 300;

/** How far back recommendations count, on the way up and on the way down. */
export function windowsOf({ behavior }: HorizontalPodAutoscalerSpec): [up: number, down: number] {
  return [
    behavior?.scaleUp?.stabilizationWindowSeconds ?? 0,
    behavior?.scaleDown?.stabilizationWindowSeconds ?? DOWN_SECONDS,
  ];
}
