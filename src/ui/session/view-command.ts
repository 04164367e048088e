/** A rectangle in page pixels. */
export type PageBox = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

/** A command for the map. `move-*` moves the selected card; `near` zooms to a box, or back out with null. */
export type ViewCommand =
  | 'follow'
  | 'zoom-in'
  | 'zoom-out'
  | 'fit'
  | 'leave'
  | `move-${'left' | 'up' | 'right' | 'down'}`
  | { readonly near: PageBox | null };
