package explore

import "slices"

// pairs tracks the value pairs that no scenario covers yet.
type pairs struct {
	sizes  []int
	left   [][]bool // indexed by param pair, then by choice pair
	open   int
	all    int // number of params
	beyond int // pairs omitted because of maxPaired
}

func (s *Space) pairs() *pairs {
	p := &pairs{all: len(s.Params)}
	others := 0
	for i, one := range s.Params {
		n := len(one.choices) - one.unpaired
		if i < maxPaired {
			p.sizes = append(p.sizes, n)
		} else {
			p.beyond += (n - 1) * others
		}
		others += n - 1
	}
	n := len(p.sizes)
	p.left = make([][]bool, n*n)
	for i := range n {
		for j := i + 1; j < n; j++ {
			p.left[i*n+j] = slices.Repeat([]bool{true}, p.sizes[i]*p.sizes[j])
			p.open += p.sizes[i] * p.sizes[j]
		}
	}
	return p
}

func (p *pairs) at(i, a, j, b int) *bool {
	if i > j {
		i, a, j, b = j, b, i, a
	}
	return &p.left[i*len(p.sizes)+j][a*p.sizes[j]+b]
}

func (p *pairs) cover(picks []int) {
	n := min(len(picks), len(p.sizes))
	for i := range n {
		for j := i + 1; j < n; j++ {
			if picks[i] < p.sizes[i] && picks[j] < p.sizes[j] {
				p.drop(i, picks[i], j, picks[j])
			}
		}
	}
}

// drop marks a pair as covered or impossible.
func (p *pairs) drop(i, a, j, b int) {
	if at := p.at(i, a, j, b); *at {
		*at = false
		p.open--
	}
}

// next returns picks that cover the first uncovered pair, which belongs to params i and j. The other picks are chosen
// greedily to cover more pairs.
func (p *pairs) next() (i, j int, picks []int) {
	n := len(p.sizes)
	for i := range n {
		for j := i + 1; j < n; j++ {
			k := slices.Index(p.left[i*n+j], true)
			if k < 0 {
				continue
			}
			picks = make([]int, p.all)
			for x := range n {
				picks[x] = -1
			}
			picks[i], picks[j] = k/p.sizes[j], k%p.sizes[j]
			for x := range n {
				if picks[x] < 0 {
					picks[x] = p.best(picks[:n], x)
				}
			}
			return i, j, picks
		}
	}
	return 0, 0, make([]int, p.all)
}

func (p *pairs) best(picks []int, x int) int {
	best, limit := 0, -1
	for c := range p.sizes[x] {
		n := 0
		for y, pick := range picks {
			if y != x && pick >= 0 && *p.at(x, c, y, pick) {
				n++
			}
		}
		if n > limit {
			best, limit = c, n
		}
	}
	return best
}
