/** The full status label of a Pod: its STATUS, its restarts, or that its node is unreachable. */
import type { Translate } from '../../kit/i18n.ts';
import type { PodView } from './pod-view.ts';

/** All that is said of a Pod's state: its STATUS, how often it was restarted, or that its node is not heard. */
export function podStatusLabel({ word, heard, restarts }: PodView, t: Translate): string {
  if (!heard) return t('canvas.pod.unheard', { word });
  return restarts > 0 ? t('canvas.pod.restarted', { word, n: restarts }) : word;
}
