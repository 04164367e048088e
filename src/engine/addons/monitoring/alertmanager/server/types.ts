import type { SmallMap } from '../../../../../base/collections/small-map.ts';
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { PartId, PartKind } from '../../../../../protocol/ids.ts';
import type { WebClient } from '../../../../os/net/web-client.ts';
import type { ServerConfig as Place } from '../../../../wires/program.ts';
import type { Alert } from '../alerts/alert.ts';
import type { Group, NotificationLogEntry } from '../alerts/grouping.ts';
import type { Silence } from '../alerts/muting.ts';
import type { AlertmanagerConfig } from '../config/config.ts';

export interface AlertmanagerOptions {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly place: Place;
  readonly configFile: string;
  readonly port: number;
  readonly externalUrl: string;
}

/** A message to a webhook that has not been taken yet. */
export interface PendingNotification {
  readonly group: string;
  /** Key in `told`. */
  readonly receiver: string;
  readonly url: string;
  readonly body: string;
  readonly told: NotificationLogEntry;
  /** The alerts as they were said. */
  readonly alerts: readonly Alert[];
  readonly tries: number;
  /** When the group's next turn comes: then it is no longer tried. */
  readonly untilMs: number;
}

/** What stays on its disk. */
export interface Disk {
  readonly silences: SortedMap<Silence>;
  readonly told: SortedMap<NotificationLogEntry>;
}

export interface AlertmanagerState extends Disk {
  readonly phase: 'serving' | 'ended';
  readonly failure: string;
  /** Unix time when the world began. */
  readonly epochMs: number;
  readonly files: Place['files'];
  readonly config: AlertmanagerConfig;
  readonly reloadError: string;
  /** By fingerprint. */
  readonly alerts: SortedMap<Alert>;
  readonly groups: SortedMap<Group>;
  readonly sendings: SmallMap<string, PendingNotification>;
  readonly web: WebClient;
  readonly messages: { readonly sent: number; readonly failed: number };
}
