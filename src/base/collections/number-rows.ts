const ROWS_PER_PAGE = 1024;

/**
 * Rows of numbers, all as wide, on pages so that growing copies nothing. A hundred thousand small objects take several times the room, and the garbage collector
 * carries each of them around.
 */
export class NumberRows {
  private readonly width: number;
  private readonly pages: Float64Array[] = [];
  private count = 0;

  constructor(width: number) {
    this.width = width;
  }

  get length(): number {
    return this.count;
  }

  push(...row: readonly number[]): void {
    const page = (this.pages[Math.floor(this.count / ROWS_PER_PAGE)] ??= new Float64Array(
      this.width * ROWS_PER_PAGE,
    ));
    const at = (this.count % ROWS_PER_PAGE) * this.width;
    for (let i = 0; i < this.width; i += 1) page[at + i] = row[i] as number;
    this.count += 1;
  }

  pop(): void {
    this.count = Math.max(0, this.count - 1);
  }

  /** Not a number where there is no such row. */
  get(row: number, column: number): number {
    if (row < 0 || row >= this.count) return Number.NaN;
    const page = this.pages[Math.floor(row / ROWS_PER_PAGE)] as Float64Array;
    return page[(row % ROWS_PER_PAGE) * this.width + column] as number;
  }

  /** How many leading rows have at most `limit` in this column, which has to rise. */
  countUpTo(column: number, limit: number): number {
    let low = 0;
    let high = this.count;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.get(middle, column) <= limit) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
