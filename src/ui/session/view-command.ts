/** A command for the map. `move-*` moves the selected card. */
export type ViewCommand =
  'follow' | 'zoom-in' | 'zoom-out' | 'fit' | 'leave' | `move-${'left' | 'up' | 'right' | 'down'}`;
