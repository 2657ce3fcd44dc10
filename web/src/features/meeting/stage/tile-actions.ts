/** What the viewer can do with the tiles of the stage. */
import type { Spot } from './layout';

export interface TileActions {
  press: (spot: Spot) => void;
  /** A press on a person's tile opens that person's actions, instead of pinning the tile. */
  opensActions?: boolean;
  /** Given only to a viewer who may end a turn. */
  endTurn?: (person: string) => void;
}
